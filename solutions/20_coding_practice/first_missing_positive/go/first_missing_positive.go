package missing

func firstMissingPositive(nums []int) int {
	// The result is at most n + 1, so only the values 1 to n matter. Move each to index value - 1.
	n := len(nums)
	for i := range nums {
		// Each swap puts one value in its place for good, so there are at most n swaps in total.
		for 1 <= nums[i] && nums[i] <= n {
			home := nums[i] - 1
			if nums[home] == nums[i] {
				break // The value is in place, or it is a duplicate.
			}
			nums[i], nums[home] = nums[home], nums[i]
		}
	}

	for i, value := range nums {
		if value != i+1 {
			return i + 1
		}
	}
	return n + 1
}
