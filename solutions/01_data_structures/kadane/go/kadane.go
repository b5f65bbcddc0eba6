package kadane

func maxSubArray(nums []int) int {
	best, endingHere := nums[0], 0
	for _, value := range nums {
		endingHere = max(endingHere, 0) + value
		best = max(best, endingHere)
	}
	return best
}
