package peak

func findPeakElement(nums []int) int {
	// There is always a peak between low and high, inclusive.
	low, high := 0, len(nums)-1
	for low < high {
		// The division rounds down, so middle+1 is at most high.
		middle := low + (high-low)/2
		if nums[middle] < nums[middle+1] {
			low = middle + 1 // The values rise until they reach a peak, which may be the last one.
		} else {
			high = middle // The middle may be a peak itself.
		}
	}
	return low
}
