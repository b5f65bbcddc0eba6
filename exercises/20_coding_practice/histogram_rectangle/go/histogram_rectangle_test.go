package histogram_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/histogram_rectangle/go"
	"kit/check"
	"kit/problem"
)

var largestRectangleArea = problem.Func("largestRectangleArea", answer.UnderTest)

func TestShortestBarSetsTheHeight(t *testing.T) {
	largestRectangleArea.Call(t, []int{1, 4, 5, 3, 1}).Returns(9)
	largestRectangleArea.Call(t, []int{2, 0, 2}).Returns(2)
	largestRectangleArea.Call(t, []int{0}).Returns(0)
}

func TestRectangleMayReachTheRightEdge(t *testing.T) {
	largestRectangleArea.Call(t, []int{7}).Returns(7)
	largestRectangleArea.Call(t, []int{2, 3, 4}).Returns(6)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 14) {
		heights, largest := problem.Ints(rng, size, 0, 8), 0
		for end := range size + 1 {
			for start := range end {
				largest = max(largest, slices.Min(heights[start:end])*(end-start))
			}
		}
		largestRectangleArea.Call(t, heights).Returns(largest)
	}
}

func TestManyBarsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "bars") {
		comb := problem.Repeat(size/2, 9_999, 10_000)
		largestRectangleArea.Large(t, comb).Returns(9_999 * len(comb))
		stairs := problem.Slice(size, func(i int) int { return i / 13 })
		area := slices.Max(problem.Slice(size, func(i int) int { return stairs[i] * (size - i) }))
		largestRectangleArea.Large(t, stairs).Returns(area)
		largestRectangleArea.Large(t, problem.Reversed(stairs)).Returns(area)
	}
}
