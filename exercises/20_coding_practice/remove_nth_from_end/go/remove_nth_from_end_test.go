package removal_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/remove_nth_from_end/go"
	"kit/check"
	"kit/problem"
)

var removeNthFromEnd = problem.Func("removeNthFromEnd", answer.UnderTest)

func without(values []int, n int) *problem.ListNode {
	i := len(values) - n
	return problem.List(slices.Concat(values[:i], values[i+1:])...)
}

func TestCountsFromTheEnd(t *testing.T) {
	removeNthFromEnd.Call(t, problem.List(8, 6, 4, 2), 3).Returns(problem.List(8, 4, 2))
	removeNthFromEnd.Call(t, problem.List(8, 6, 4, 2), 1).Returns(problem.List(8, 6, 4))
}

func TestRemovesTheHead(t *testing.T) {
	removeNthFromEnd.Call(t, problem.List(1, 2), 2).Returns(problem.List(2))
	removeNthFromEnd.Call(t, problem.List(1), 1).Returns(problem.List())
}

func TestRemovesEachNodeOfRandomLists(t *testing.T) {
	for rng, size := range check.Cases(40, 12) {
		values := problem.Ints(rng, size, 0, 3)
		for n := 1; n <= size; n++ {
			removeNthFromEnd.Call(t, problem.List(values...), n).Returns(without(values, n))
		}
	}
}

func TestLongListIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "nodes") {
		values := problem.Ints(rng, size, 0, 100)
		for _, n := range []int{size / 2, 1, size} {
			removeNthFromEnd.Large(t, problem.List(values...), n).Returns(without(values, n))
		}
	}
}
