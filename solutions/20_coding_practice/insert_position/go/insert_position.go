package insert

func searchInsert(nums []int, target int) int {
	// Every value before low is less than target, and none from high on is.
	low, high := 0, len(nums)
	for low < high {
		if middle := low + (high-low)/2; nums[middle] < target {
			low = middle + 1
		} else {
			high = middle
		}
	}
	return low
}
