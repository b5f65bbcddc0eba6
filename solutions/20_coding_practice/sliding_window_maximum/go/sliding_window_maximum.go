package window

func maxSlidingWindow(nums []int, k int) []int {
	maximums := make([]int, 0, len(nums)-k+1)
	// A deque of the indexes that can still be a maximum. Their values decrease from front to back.
	var candidates []int
	for i, value := range nums {
		// An older value that isn't larger leaves the window first, so it is never needed again.
		for len(candidates) > 0 && nums[candidates[len(candidates)-1]] <= value {
			candidates = candidates[:len(candidates)-1]
		}
		candidates = append(candidates, i)

		start := i - k + 1
		if candidates[0] < start {
			candidates = candidates[1:] // Reslicing takes O(1) time.
		}
		if start >= 0 {
			maximums = append(maximums, nums[candidates[0]])
		}
	}
	return maximums
}
