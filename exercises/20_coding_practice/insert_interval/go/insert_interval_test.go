package intervals_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/insert_interval/go"
	"kit/check"
	"kit/problem"
)

var insert = problem.Func("insert", answer.UnderTest)

func TestInsertsWithoutMerging(t *testing.T) {
	insert.Call(t, [][]int{}, []int{0, 0}).Returns([][]int{{0, 0}})
	insert.Call(t, [][]int{{1, 2}}, []int{3, 4}).Returns([][]int{{1, 2}, {3, 4}})
	insert.Call(t, [][]int{{3, 4}}, []int{1, 2}).Returns([][]int{{1, 2}, {3, 4}})
	insert.Call(t, [][]int{{0, 1}, {1e6, 1e6}}, []int{5, 5}).Returns([][]int{{0, 1}, {5, 5}, {1e6, 1e6}})
}

func TestMergesAtASharedEndpoint(t *testing.T) {
	insert.Call(t, [][]int{{1, 2}}, []int{2, 3}).Returns([][]int{{1, 3}})
	insert.Call(t, [][]int{{1, 2}, {3, 4}}, []int{2, 3}).Returns([][]int{{1, 4}})
}

func TestMergesOverlappingIntervals(t *testing.T) {
	busy := [][]int{{0, 1}, {3, 5}, {10, 12}, {15, 16}}
	insert.Call(t, busy, []int{4, 10}).Returns([][]int{{0, 1}, {3, 12}, {15, 16}})
	insert.Call(t, busy, []int{0, 1e6}).Returns([][]int{{0, 1e6}})
	insert.Call(t, [][]int{{0, 1e6}}, []int{3, 4}).Returns([][]int{{0, 1e6}})
}

func TestMatchesBruteForceOnRandomIntervals(t *testing.T) {
	for rng, size := range check.Cases(600, 12) {
		intervals := problem.IntervalUnion(problem.Slice(size, func(int) []int {
			start := rng.IntN(30)
			return []int{start, start + rng.IntN(4)}
		}))
		start := rng.IntN(34)
		added := []int{start, start + rng.IntN(check.Pick(rng, 3, 20))}
		insert.Call(t, intervals, added).Returns(problem.IntervalUnion(append(slices.Clone(intervals), added)))
	}
}

func TestManyIntervalsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 500, 64_000, "intervals") {
		intervals := problem.Slice(size, func(i int) []int { return []int{4*i + 2, 4*i + 4} })
		first, last := size/4, size*3/4
		wide := []int{intervals[first][0], intervals[last][1]}
		merged := slices.Concat(intervals[:first], [][]int{wide}, intervals[last+1:])
		insert.Large(t, intervals, []int{wide[0] + 1, wide[1] - 1}).Returns(merged)

		insert.Large(t, intervals, []int{0, 1}).Returns(slices.Concat([][]int{{0, 1}}, intervals))
	}
}
