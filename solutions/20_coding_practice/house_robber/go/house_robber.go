package robber

func rob(nums []int) int {
	// These are the best totals with and without the current house.
	with, without := 0, 0
	for _, offer := range nums {
		with, without = without+offer, max(with, without)
	}
	return max(with, without)
}
