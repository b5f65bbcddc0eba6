package coins_test

import (
	"math"
	"testing"

	answer "exercises/20_coding_practice/coin_fewest/go"
	"kit/check"
	"kit/problem"
)

var coinChange = problem.Func("coinChange", answer.UnderTest)

func bruteForce(coins []int, amount int) int {
	if amount == 0 {
		return 0
	}
	best := -1
	for i, coin := range coins {
		if coin <= amount {
			if rest := bruteForce(coins[i:], amount-coin); rest >= 0 && (best < 0 || rest < best) {
				best = rest + 1
			}
		}
	}
	return best
}

func TestLargestCoinIsNotAlwaysBest(t *testing.T) {
	coinChange.Call(t, []int{1, 3, 4}, 6).Returns(2)
}

func TestZeroTakesNoCoins(t *testing.T) {
	coinChange.Call(t, []int{5}, 0).Returns(0)
}

func TestAmountMayBeImpossible(t *testing.T) {
	coinChange.Call(t, []int{2}, 3).Returns(-1)
	coinChange.Call(t, []int{math.MaxInt32}, 2).Returns(-1)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 20) {
		coins := problem.Distinct(rng, 1+rng.IntN(4), 1, 12)
		coinChange.Call(t, coins, size).Returns(bruteForce(coins, size))
	}
}

func TestLargeAmountIsFastEnough(t *testing.T) {
	coinChange.Large(t, []int{1}, 10_000).Returns(10_000)
	even := problem.Slice(12, func(i int) int { return 2*i + 2 })
	coinChange.Large(t, even, 10_000).Returns(417)
	coinChange.Large(t, even, 9_999).Returns(-1)
}

func TestTimeIsProportionalToTheAmount(t *testing.T) {
	for _, amount := range problem.Growth(t, problem.Linear, 80, 10_000, "cents") {
		coin := amount/2 + 1
		coinChange.Large(t, []int{1, coin}, amount).Times(10).Returns(1 + amount - coin)
	}
}
