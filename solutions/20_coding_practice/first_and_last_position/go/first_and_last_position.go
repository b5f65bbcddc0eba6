package position

func searchRange(nums []int, target int) []int {
	// The matches end where the values that are greater than target start.
	start := lowerBound(nums, target)
	end := lowerBound(nums, target+1)
	if start == end {
		return []int{-1, -1}
	}
	return []int{start, end - 1}
}

// lowerBound returns the first index whose value is at least bound, or len(nums) if there is none.
// slices.BinarySearch returns the same index.
func lowerBound(nums []int, bound int) int {
	low, high := 0, len(nums)
	for low < high {
		middle := low + (high-low)/2
		if nums[middle] < bound {
			low = middle + 1
		} else {
			high = middle // Even after a match, there may be an earlier one.
		}
	}
	return low
}
