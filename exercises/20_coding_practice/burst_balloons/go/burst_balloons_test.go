package balloons_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/burst_balloons/go"
	"kit/check"
	"kit/problem"
)

var maxCoins = problem.Func("maxCoins", answer.UnderTest)

func TestMissingNeighborsCountAsOne(t *testing.T) {
	maxCoins.Call(t, []int{100}).Returns(100)
	maxCoins.Call(t, []int{3, 7}).Returns(28)
}

func TestNeighborsBecomeAdjacent(t *testing.T) {
	maxCoins.Call(t, []int{2, 6, 4}).Returns(60)
}

func TestValuesMayBeZero(t *testing.T) {
	maxCoins.Call(t, []int{0}).Returns(0)
	maxCoins.Call(t, []int{5, 0, 5}).Returns(30)
}

func TestMatchesBruteForceOnRandomRows(t *testing.T) {
	for rng, size := range check.Cases(300, 7) {
		nums := problem.Ints(rng, size, 0, check.Pick(rng, 2, 9, 100))
		maxCoins.Call(t, nums).Returns(bruteForce(slices.Concat([]int{1}, nums, []int{1})))
	}
}

func TestLongRowsAreFastEnough(t *testing.T) {
	maxCoins.Large(t, problem.Slice(80, func(i int) int { return i * 37 % 101 })).Returns(29_701_462)
	maxCoins.Large(t, append(problem.Repeat(99, 0), 5)).Returns(5)
	maxCoins.Large(t, problem.Repeat(200, 100)).Returns(198*100*100*100 + 100*100 + 100)
}

// bruteForce tries every order for the balloons between the first and the last one.
func bruteForce(row []int) (best int) {
	for i := 1; i < len(row)-1; i++ {
		best = max(best, row[i-1]*row[i]*row[i+1]+bruteForce(slices.Concat(row[:i], row[i+1:])))
	}
	return best
}
