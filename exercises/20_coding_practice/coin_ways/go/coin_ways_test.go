package coins_test

import (
	"testing"

	answer "exercises/20_coding_practice/coin_ways/go"
	"kit/check"
	"kit/problem"
)

var change = problem.Func("change", answer.UnderTest)

func bruteForce(amount int, coins []int) (ways int) {
	if amount == 0 {
		return 1
	}
	for i, coin := range coins {
		if coin <= amount {
			ways += bruteForce(amount-coin, coins[i:])
		}
	}
	return ways
}

func TestOrderDoesNotMatter(t *testing.T) {
	change.Call(t, 4, []int{1, 2}).Returns(3)
}

func TestZeroHasOneCombination(t *testing.T) {
	change.Call(t, 0, []int{7}).Returns(1)
}

func TestAmountMayBeImpossible(t *testing.T) {
	change.Call(t, 3, []int{5_000, 2}).Returns(0)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 24) {
		coins := problem.Distinct(rng, 1+rng.IntN(5), 1, 12)
		change.Call(t, size, coins).Returns(bruteForce(size, coins))
	}
}

func TestLargeAmountIsFastEnough(t *testing.T) {
	change.Large(t, 5_000, []int{3, 1, 4, 2}).Returns(870_662_223)
	// Multiples of 3 never add up to 5,000, so only the last coin is of any use.
	change.Large(t, 5_000, append(problem.Slice(71, func(i int) int { return 3*i + 90 }), 5_000)).Returns(1)
}

func TestTimeIsProportionalToTheAmount(t *testing.T) {
	for _, amount := range problem.Growth(t, problem.Linear, 40, 5_000, "cents") {
		change.Large(t, amount, []int{2, 1}).Times(30).Returns(amount/2 + 1)
	}
}
