package merge_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/merge_many_lists/go"
	"kit/check"
	"kit/problem"
)

var mergeKLists = problem.Func("mergeKLists", answer.UnderTest)

func lists(values [][]int) []*problem.ListNode {
	return problem.Slice(len(values), func(i int) *problem.ListNode { return problem.List(problem.Sorted(values[i])...) })
}

func TestMergesInAscendingOrder(t *testing.T) {
	mergeKLists.Call(t, lists([][]int{{1, 5}, {2, 3}, {4}})).Returns(problem.List(1, 2, 3, 4, 5))
	mergeKLists.Call(t, lists([][]int{{10_000}, {-10_000, 10_000}})).Returns(problem.List(-10_000, 10_000, 10_000))
}

func TestListsMayBeEmpty(t *testing.T) {
	mergeKLists.Call(t, lists(nil)).Returns(problem.List())
	mergeKLists.Call(t, lists([][]int{{}})).Returns(problem.List())
	mergeKLists.Call(t, lists([][]int{{}, {1}, {}})).Returns(problem.List(1))
}

func TestMatchesSortingOnRandomLists(t *testing.T) {
	for rng, size := range check.Cases(300, 8) {
		values := problem.Slice(size, func(int) []int { return problem.Ints(rng, rng.IntN(5), -6, 6) })
		mergeKLists.Call(t, lists(values)).Returns(problem.List(problem.Sorted(slices.Concat(values...))...))
	}
}

func TestManyListsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 470, 60_000, "lists") {
		values := problem.Ints(rng, 2*size, -10_000, 10_000)
		mergeKLists.Large(t, lists(slices.Collect(slices.Chunk(values, 2)))).Returns(problem.List(problem.Sorted(values)...))
	}
}
