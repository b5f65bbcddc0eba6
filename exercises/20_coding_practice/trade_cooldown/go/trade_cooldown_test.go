package cooldown_test

import (
	"testing"

	answer "exercises/20_coding_practice/trade_cooldown/go"
	"kit/check"
	"kit/problem"
)

var maxProfit = problem.Func("maxProfit", answer.UnderTest)

func bruteForce(prices []int) (best int) {
	for sell := range prices {
		for buy := range sell {
			best = max(best, bruteForce(prices[:max(0, buy-1)])+prices[sell]-prices[buy])
		}
	}
	return best
}

func TestWaitsADayAfterEachSale(t *testing.T) {
	maxProfit.Call(t, []int{2, 4, 5, 1, 6}).Returns(7)
	maxProfit.Call(t, []int{1, 5, 1, 5}).Returns(4)
}

func TestNoTradeIsProfitable(t *testing.T) {
	maxProfit.Call(t, []int{4}).Returns(0)
	maxProfit.Call(t, []int{5, 3, 0}).Returns(0)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 12) {
		prices := problem.Ints(rng, size, 0, 9)
		maxProfit.Call(t, prices).Returns(bruteForce(prices))
	}
}

func TestLongHistoryIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 700, 90_000, "days") {
		maxProfit.Large(t, problem.Repeat(size/3, 0, 1_000, 500)).Returns(size / 3 * 1_000)
		maxProfit.Large(t, problem.Repeat(size, 7)).Returns(0)
	}
}
