package reorder_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/reorder_list/go"
	"kit/check"
	"kit/problem"
)

var reorderList = problem.Func("reorderList", answer.UnderTest)

func reordered[T any](items []T) []T {
	return problem.Slice(len(items), func(i int) T {
		if i%2 == 0 {
			return items[i/2]
		}
		return items[len(items)-1-i/2]
	})
}

func TestAlternatesBetweenBothEnds(t *testing.T) {
	reorderList.Call(t, problem.List(1, 2, 3, 4, 5)).Returns(problem.List(1, 5, 2, 4, 3))
	reorderList.Call(t, problem.List(1, 2, 3, 4)).Returns(problem.List(1, 4, 2, 3))
}

func TestReordersRandomLists(t *testing.T) {
	for rng, size := range check.Cases(100, 20) {
		values := problem.Ints(rng, size, 1, 9)
		reorderList.Call(t, problem.List(values...)).Returns(problem.List(reordered(values)...))
	}
}

func TestRelinksTheExistingNodes(t *testing.T) {
	relink := problem.Func("reorderList", func(head *problem.ListNode) {
		nodes, values := reordered(problem.ListNodes(head)), reordered(problem.ListValues(head))
		answer.UnderTest(head)
		if slices.Equal(problem.ListValues(head), values) && !slices.Equal(problem.ListNodes(head), nodes) {
			problem.Reject("the right values, but not in their original nodes (rule 2)")
		}
	})
	relink.Call(t, problem.List(1, 2, 3, 4, 5)).Returns(problem.List(1, 5, 2, 4, 3))
}

func TestLongListIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "nodes") {
		values := problem.Ints(rng, size, 1, 1_000)
		reorderList.Large(t, problem.List(values...)).Returns(problem.List(reordered(values)...))
	}
}
