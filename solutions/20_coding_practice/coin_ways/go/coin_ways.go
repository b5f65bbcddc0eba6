package coins

func change(amount int, coins []int) int {
	// ways[sum] counts the combinations of the denominations so far.
	ways := make([]int, amount+1)
	ways[0] = 1
	for _, coin := range coins {
		for sum := coin; sum <= amount; sum++ {
			ways[sum] += ways[sum-coin]
		}
	}
	return ways[amount]
}
