package rain_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/rain_water/go"
	"kit/check"
	"kit/problem"
)

var trap = problem.Func("trap", answer.UnderTest)

func TestLowerSideSetsTheLevel(t *testing.T) {
	trap.Call(t, []int{3, 0, 2, 0, 4, 1}).Returns(7)
	trap.Call(t, []int{5, 0, 2}).Returns(2)
}

func TestWaterDrainsOffBothEnds(t *testing.T) {
	trap.Call(t, []int{4}).Returns(0)
	trap.Call(t, []int{4, 1}).Returns(0)
	trap.Call(t, []int{1, 3, 2}).Returns(0)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 16) {
		height, water := problem.Ints(rng, size, 0, 7), 0
		for i, bar := range height {
			water += min(slices.Max(height[:i+1]), slices.Max(height[i:])) - bar
		}
		trap.Call(t, height).Returns(water)
	}
}

func TestManyBarsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "bars") {
		trap.Large(t, problem.Repeat(size/2, size*3/4, 0)).Returns((size/2 - 1) * (size * 3 / 4))
		slope := problem.Slice(size, func(i int) int { return i * 3 / 4 })
		trap.Large(t, slope).Returns(0)
		trap.Large(t, problem.Reversed(slope)).Returns(0)
	}
}
