package merge_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/merge_into_gap/go"
	"kit/check"
	"kit/problem"
)

var merge = problem.Func("merge", answer.UnderTest)

func TestMergesInPlace(t *testing.T) {
	merge.Call(t, []int{2, 5, 9, 0, 0}, 3, []int{3, 7}, 2).Returns([]int{2, 3, 5, 7, 9})
}

func TestEitherRunMayBeEmpty(t *testing.T) {
	merge.Call(t, []int{4}, 1, []int{}, 0).Returns([]int{4})
	merge.Call(t, []int{0}, 0, []int{-4}, 1).Returns([]int{-4})
}

func TestZeroAndExtremeValues(t *testing.T) {
	merge.Call(t, []int{-1, 0, 0, 0}, 2, []int{-2, 0}, 2).Returns([]int{-2, -1, 0, 0})
	merge.Call(t, []int{-1e9, 1e9, 0, 0}, 2, []int{-1e9, 1e9}, 2).Returns([]int{-1e9, -1e9, 1e9, 1e9})
	merge.Call(t, []int{1e9, 0}, 1, []int{-1e9}, 1).Returns([]int{-1e9, 1e9})
}

func TestMatchesSortingOnRandomRuns(t *testing.T) {
	for rng, m := range check.Cases(200, 7) {
		n := rng.IntN(8)
		a, b := problem.Sorted(problem.Ints(rng, m, -4, 4)), problem.Sorted(problem.Ints(rng, n, -4, 4))
		merge.Call(t, slices.Concat(a, make([]int, n)), m, b, n).Returns(problem.Sorted(slices.Concat(a, b)))
	}
}

func TestLongRunsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "values per run") {
		first := slices.Concat(problem.Range(size, 2*size), make([]int, size))
		merge.Large(t, first, size, problem.Range(0, size), size).Returns(problem.Range(0, 2*size))
	}
}
