package flights

import (
	"math"
	"slices"
)

func findCheapestPrice(n int, flights [][]int, src int, dst int, k int) int {
	// Adding a price to this value can't overflow.
	const unreachable = math.MaxInt / 2
	prices := slices.Repeat([]int{unreachable}, n)
	prices[src] = 0
	for range k + 1 {
		next := slices.Clone(prices)
		for _, flight := range flights {
			from, to, price := flight[0], flight[1], flight[2]
			next[to] = min(next[to], prices[from]+price)
		}
		prices = next
	}
	if prices[dst] == unreachable {
		return -1
	}
	return prices[dst]
}
