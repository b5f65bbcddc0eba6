package stairs

func minCostClimbingStairs(cost []int) int {
	// These are the cheapest totals that end on each of the last two stairs.
	twoBelow, oneBelow := 0, 0
	for _, price := range cost {
		twoBelow, oneBelow = oneBelow, price+min(twoBelow, oneBelow)
	}
	return min(twoBelow, oneBelow)
}
