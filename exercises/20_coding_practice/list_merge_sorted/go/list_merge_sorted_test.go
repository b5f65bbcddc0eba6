package merge_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/list_merge_sorted/go"
	"kit/check"
	"kit/problem"
)

var mergeTwoLists = problem.Func("mergeTwoLists", answer.UnderTest)

func TestMergesInOrder(t *testing.T) {
	mergeTwoLists.Call(t, problem.List(1, 4, 6), problem.List(2, 4)).Returns(problem.List(1, 2, 4, 4, 6))
	mergeTwoLists.Call(t, problem.List(100), problem.List(-100, 0, 100)).Returns(problem.List(-100, 0, 100, 100))
}

func TestEitherListMayBeEmpty(t *testing.T) {
	mergeTwoLists.Call(t, problem.List(), problem.List()).Returns(problem.List())
	mergeTwoLists.Call(t, problem.List(), problem.List(0, 1)).Returns(problem.List(0, 1))
	mergeTwoLists.Call(t, problem.List(0, 1), problem.List()).Returns(problem.List(0, 1))
}

func sortedList(values ...[]int) *problem.ListNode {
	return problem.List(problem.Sorted(slices.Concat(values...))...)
}

func TestMatchesSortingOnRandomLists(t *testing.T) {
	for rng, size := range check.Cases(200, 7) {
		a, b := problem.Ints(rng, size, -4, 4), problem.Ints(rng, rng.IntN(8), -4, 4)
		mergeTwoLists.Call(t, sortedList(a), sortedList(b)).Returns(sortedList(a, b))
	}
}

func TestLongListsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "nodes") {
		values := problem.Ints(rng, size/2, -100, 100)
		mergeTwoLists.Large(t, sortedList(values), sortedList(values)).Returns(sortedList(values, values))
	}
}
