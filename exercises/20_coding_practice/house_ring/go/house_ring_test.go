package robber_test

import (
	"testing"

	answer "exercises/20_coding_practice/house_ring/go"
	"kit/check"
	"kit/problem"
)

var rob = problem.Func("rob", answer.UnderTest)

func bruteForce(nums []int) (best int) {
	for chosen := range 1 << len(nums) {
		if rotated := chosen<<1 | chosen>>(len(nums)-1); chosen&rotated == 0 {
			best = max(best, problem.Sum(problem.Slice(len(nums), func(i int) int { return nums[i] * (chosen >> i & 1) })))
		}
	}
	return best
}

func TestSingleHouseHasNoNeighbors(t *testing.T) {
	rob.Call(t, []int{7}).Returns(7)
}

func TestFirstAndLastHousesAreAdjacent(t *testing.T) {
	rob.Call(t, []int{5, 1, 2, 6}).Returns(7)
	rob.Call(t, []int{3, 4, 3}).Returns(4)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(300, 10) {
		nums := problem.Ints(rng, size+1, 0, 9)
		rob.Call(t, nums).Returns(bruteForce(nums))
	}
}

func TestLargeCircleIsFastEnough(t *testing.T) {
	rob.Large(t, problem.Repeat(100, 1_000)).Returns(50_000)
	rob.Large(t, problem.Repeat(100, 0)).Returns(0)
}
