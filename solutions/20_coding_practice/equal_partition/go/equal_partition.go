package partition

func canPartition(nums []int) bool {
	total := 0
	for _, size := range nums {
		total += size
	}
	if total%2 != 0 {
		return false
	}
	half := total / 2
	reachable := make([]bool, half+1)
	reachable[0] = true
	for _, size := range nums {
		// Going downward uses each job at most once.
		for sum := half; sum >= size; sum-- {
			reachable[sum] = reachable[sum] || reachable[sum-size]
		}
	}
	return reachable[half]
}
