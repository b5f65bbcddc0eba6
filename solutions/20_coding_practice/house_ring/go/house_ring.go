package robber

func rob(nums []int) int {
	if len(nums) == 1 {
		return nums[0]
	}
	return max(robLine(nums[1:]), robLine(nums[:len(nums)-1]))
}

func robLine(offers []int) int {
	// These are the best totals with and without the current house.
	with, without := 0, 0
	for _, offer := range offers {
		with, without = without+offer, max(with, without)
	}
	return max(with, without)
}
