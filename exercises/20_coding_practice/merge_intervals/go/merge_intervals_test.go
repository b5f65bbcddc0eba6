package intervals_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/merge_intervals/go"
	"kit/check"
	"kit/problem"
)

var merge = problem.Func("merge", answer.UnderTest)

func TestMergesOverlappingIntervals(t *testing.T) {
	merge.Call(t, [][]int{{1, 4}}).Returns([][]int{{1, 4}})
	merge.Call(t, [][]int{{1, 4}, {3, 6}}).Returns([][]int{{1, 6}})
}

func TestASharedEndpointIsEnough(t *testing.T) {
	merge.Call(t, [][]int{{1, 2}, {2, 3}}).Returns([][]int{{1, 3}})
	merge.Call(t, [][]int{{0, 0}, {0, 0}}).Returns([][]int{{0, 0}})
}

func TestAdjacentIntegersStaySeparate(t *testing.T) {
	merge.Call(t, [][]int{{1, 2}, {3, 4}}).ReturnsInAnyOrder([][]int{{1, 2}, {3, 4}})
	merge.Call(t, [][]int{{0, 0}, {1e6, 1e6}}).ReturnsInAnyOrder([][]int{{0, 0}, {1e6, 1e6}})
}

func TestMergesNestedAndUnsortedIntervals(t *testing.T) {
	merge.Call(t, [][]int{{9, 12}, {0, 5}, {2, 3}, {5, 7}}).ReturnsInAnyOrder([][]int{{0, 7}, {9, 12}})
	merge.Call(t, [][]int{{2, 3}, {4, 5}, {0, 1e6}}).Returns([][]int{{0, 1e6}})
}

func TestMatchesBruteForceOnRandomIntervals(t *testing.T) {
	for rng, size := range check.Cases(400, 20) {
		intervals := problem.Slice(size, func(int) []int {
			start := rng.IntN(10 + 2*size)
			return []int{start, start + rng.IntN(6)}
		})
		merge.Call(t, intervals).ReturnsInAnyOrder(problem.IntervalUnion(intervals))
	}
}

func TestManyIntervalsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 256, 64_000, "intervals") {
		separate := problem.Slice(size/2, func(i int) []int { return []int{30 * i, 30*i + 9} })
		merge.Large(t, problem.Shuffled(rng, slices.Concat(separate, separate))).ReturnsInAnyOrder(separate)

		nested := problem.Slice(size, func(i int) []int { return []int{i, 2*size - i} })
		merge.Large(t, problem.Reversed(nested)).Returns([][]int{{0, 2 * size}})

		chained := problem.Slice(size, func(i int) []int { return []int{i, i + 1} })
		merge.Large(t, chained).Returns([][]int{{0, size}})
	}
}
