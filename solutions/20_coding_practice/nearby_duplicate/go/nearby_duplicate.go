package duplicate

func containsNearbyDuplicate(nums []int, k int) bool {
	lastIndex := map[int]int{}
	for i, value := range nums {
		if j, ok := lastIndex[value]; ok && i-j <= k {
			return true
		}
		lastIndex[value] = i
	}
	return false
}
