package product

func maxProduct(nums []int) int {
	// These are the extreme products of the subarrays that end at the current gain. The smallest one
	// matters because a negative gain turns it into the largest.
	largest, smallest := nums[0], nums[0]
	best := nums[0]

	for _, gain := range nums[1:] {
		// A subarray either extends one of the two, or starts here.
		fromLargest, fromSmallest := largest*gain, smallest*gain
		largest = max(gain, fromLargest, fromSmallest)
		smallest = min(gain, fromLargest, fromSmallest)
		best = max(best, largest)
	}
	return best
}
