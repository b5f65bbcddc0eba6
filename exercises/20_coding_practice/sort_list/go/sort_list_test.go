package sortlist_test

import (
	"testing"

	answer "exercises/20_coding_practice/sort_list/go"
	"kit/check"
	"kit/problem"
)

var sortList = problem.Func("sortList", answer.UnderTest)

func TestEmptyListAndSingleNodeAreSorted(t *testing.T) {
	sortList.Call(t, problem.List()).Returns(problem.List())
	sortList.Call(t, problem.List(7)).Returns(problem.List(7))
}

func TestSortsTheValues(t *testing.T) {
	sortList.Call(t, problem.List(2, 1)).Returns(problem.List(1, 2))
	sortList.Call(t, problem.List(3, 1, 2)).Returns(problem.List(1, 2, 3))
}

func TestKeepsDuplicatesAndExtremeValues(t *testing.T) {
	sortList.Call(t, problem.List(100_000, 0, -100_000, 0)).Returns(problem.List(-100_000, 0, 0, 100_000))
}

func TestSortsRandomLists(t *testing.T) {
	for rng, size := range check.Cases(300, 24) {
		values := problem.Ints(rng, size, -6, 10)
		sortList.Call(t, problem.List(values...)).Returns(problem.List(problem.Sorted(values)...))
	}
}

func TestLongListsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 500, 64_000, "nodes") {
		ascending := problem.Range(-size/2, size/2)
		for _, values := range [][]int{
			problem.Shuffled(rng, ascending),
			ascending,
			problem.Reversed(ascending),
			problem.Repeat(size/2, 100_000, -100_000),
			problem.Slice(size, func(i int) int { return min(i, size-i) }),
		} {
			sortList.Large(t, problem.List(values...)).Returns(problem.List(problem.Sorted(values)...))
		}
	}
}
