package circuit_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/gas_station/go"
	"kit/check"
	"kit/problem"
)

var canCompleteCircuit = problem.Func("canCompleteCircuit", answer.UnderTest)

func TestFindsTheStart(t *testing.T) {
	canCompleteCircuit.Call(t, []int{5}, []int{4}).Returns(0)
	canCompleteCircuit.Call(t, []int{3, 1, 6}, []int{2, 5, 3}).Returns(2)
}

func TestMayArriveWithAnEmptyTank(t *testing.T) {
	canCompleteCircuit.Call(t, []int{0}, []int{0}).Returns(0)
	canCompleteCircuit.Call(t, []int{2, 1, 1}, []int{1, 1, 2}).Returns(0)
}

func TestNoStationWorks(t *testing.T) {
	canCompleteCircuit.Call(t, []int{1}, []int{2}).Returns(-1)
	canCompleteCircuit.Call(t, []int{2, 3, 4}, []int{3, 4, 3}).Returns(-1)
}

func TestTheTankHasNoLimit(t *testing.T) {
	gas := slices.Concat(problem.Repeat(8, 0), problem.Repeat(8, 10_000))
	canCompleteCircuit.Call(t, gas, problem.Reversed(gas)).Returns(8)
}

func TestMatchesBruteForceOnRandomRoutes(t *testing.T) {
	for rng, size := range check.Cases(1_000, 12) {
		gas, cost := problem.Ints(rng, size, 0, 6), problem.Ints(rng, size, 0, 6)
		if rng.IntN(2) == 0 {
			// With equal totals, there is always a start, and usually only one.
			cost = problem.Shuffled(rng, gas)
		}

		expected, working := -1, 0
		for start := range size {
			tank := 0
			for i := start; i < start+size && tank >= 0; i++ {
				tank += gas[i%size] - cost[i%size]
			}
			if tank >= 0 {
				expected = start
				working++
			}
		}
		if working <= 1 {
			canCompleteCircuit.Call(t, gas, cost).Returns(expected)
		}
	}
}

func TestLongRoutesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 500, 100_000, "stations") {
		// Every other attempt gets as far as the last station but one.
		gas := append(problem.Repeat(size/2-1, 2, 0), 0, 2)
		cost, last := problem.Repeat(len(gas), 1), len(gas)-1
		canCompleteCircuit.Large(t, gas, cost).Returns(last)
		canCompleteCircuit.Large(t, gas[:last], cost[:last]).Returns(-1)

		// Here, the later attempts fail only after they have passed the end of the slice.
		gas = append([]int{0, 2}, problem.Repeat(size/2-1, 2, 0)...)
		canCompleteCircuit.Large(t, gas, cost).Returns(1)
	}
}
