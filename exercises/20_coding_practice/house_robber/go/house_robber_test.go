package robber_test

import (
	"testing"

	answer "exercises/20_coding_practice/house_robber/go"
	"kit/check"
	"kit/problem"
)

var rob = problem.Func("rob", answer.UnderTest)

func bruteForce(nums []int) (best int) {
	for i, offer := range nums {
		best = max(best, offer+bruteForce(nums[:max(0, i-1)]))
	}
	return best
}

func TestNeverChoosesAdjacentHouses(t *testing.T) {
	rob.Call(t, []int{7}).Returns(7)
	rob.Call(t, []int{4, 3}).Returns(4)
	rob.Call(t, []int{3, 4, 3}).Returns(6)
}

func TestMaySkipTwoHousesInARow(t *testing.T) {
	rob.Call(t, []int{5, 1, 2, 6}).Returns(11)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(300, 12) {
		nums := problem.Ints(rng, size, 0, 9)
		rob.Call(t, nums).Returns(bruteForce(nums))
	}
}

func TestLongStreetIsFastEnough(t *testing.T) {
	rob.Large(t, problem.Repeat(100, 400)).Returns(20_000)
	rob.Large(t, problem.Repeat(100, 0)).Returns(0)
}
