package coins

func coinChange(coins []int, amount int) int {
	// No real count reaches this value, and adding 1 to it can't overflow.
	impossible := amount + 1
	fewest := make([]int, amount+1)
	for sum := 1; sum <= amount; sum++ {
		fewest[sum] = impossible
		for _, coin := range coins {
			if coin <= sum {
				fewest[sum] = min(fewest[sum], fewest[sum-coin]+1)
			}
		}
	}
	if fewest[amount] == impossible {
		return -1
	}
	return fewest[amount]
}
