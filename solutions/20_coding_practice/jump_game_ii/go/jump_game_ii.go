package jump

func jump(nums []int) int {
	// This is a breadth-first search whose levels are ranges of indexes. levelEnd is the farthest index
	// that the jumps so far can reach, and farthest is the same for one more jump.
	jumps, levelEnd, farthest := 0, 0, 0

	// There is no need to jump from the last index.
	for i, distance := range nums[:len(nums)-1] {
		farthest = max(farthest, i+distance)
		if i == levelEnd {
			jumps++
			levelEnd = farthest
		}
	}
	return jumps
}
