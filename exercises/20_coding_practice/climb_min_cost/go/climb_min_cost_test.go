package stairs_test

import (
	"testing"

	answer "exercises/20_coding_practice/climb_min_cost/go"
	"kit/check"
	"kit/problem"
)

var minCostClimbingStairs = problem.Func("minCostClimbingStairs", answer.UnderTest)

func cheapest(cost []int, stair int) int {
	if stair >= len(cost) {
		return 0
	}
	return cost[stair] + min(cheapest(cost, stair+1), cheapest(cost, stair+2))
}

func TestMaySkipTheFirstOrLastStair(t *testing.T) {
	minCostClimbingStairs.Call(t, []int{4, 6, 9}).Returns(6)
	minCostClimbingStairs.Call(t, []int{3, 8}).Returns(3)
	minCostClimbingStairs.Call(t, []int{8, 3}).Returns(3)
}

func TestCheaperNextStairIsNotAlwaysBest(t *testing.T) {
	minCostClimbingStairs.Call(t, []int{0, 1, 2, 2}).Returns(2)
}

func TestMatchesBruteForceOnRandomStairs(t *testing.T) {
	for rng, size := range check.Cases(200, 10) {
		cost := problem.Choices(rng, size+1, 0, 1, 2, 3, 5, 8, 999)
		minCostClimbingStairs.Call(t, cost).Returns(min(cheapest(cost, 0), cheapest(cost, 1)))
	}
}

func TestLongStaircasesAreFastEnough(t *testing.T) {
	minCostClimbingStairs.Large(t, problem.Repeat(400, 999)).Returns(199_800)
	minCostClimbingStairs.Large(t, problem.Repeat(400, 0)).Returns(0)
}
