package reverse_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/reverse_k_group/go"
	"kit/check"
	"kit/problem"
)

var reverseKGroup = problem.Func("reverseKGroup", answer.UnderTest)

func reversedGroups[T any](items []T, k int) []T {
	items = slices.Clone(items)
	for group := range slices.Chunk(items, k) {
		if len(group) == k {
			slices.Reverse(group)
		}
	}
	return items
}

func TestReversesEachGroup(t *testing.T) {
	reverseKGroup.Call(t, problem.List(1, 2), 1).Returns(problem.List(1, 2))
	reverseKGroup.Call(t, problem.List(1, 2, 3), 3).Returns(problem.List(3, 2, 1))
	reverseKGroup.Call(t, problem.List(1, 2, 3, 4), 2).Returns(problem.List(2, 1, 4, 3))
}

func TestLeavesAnIncompleteGroup(t *testing.T) {
	reverseKGroup.Call(t, problem.List(1, 2, 3, 4, 5, 6, 7, 8), 3).Returns(problem.List(3, 2, 1, 6, 5, 4, 7, 8))
}

func TestMatchesTheModelForEveryK(t *testing.T) {
	for rng, size := range check.Cases(26, 13) {
		values := problem.Ints(rng, size, 0, 8)
		for k := 1; k <= size; k++ {
			reverseKGroup.Call(t, problem.List(values...), k).Returns(problem.List(reversedGroups(values, k)...))
		}
	}
}

func TestRelinksTheExistingNodes(t *testing.T) {
	relink := problem.Func("reverseKGroup", func(head *problem.ListNode, k int) *problem.ListNode {
		nodes, values := reversedGroups(problem.ListNodes(head), k), reversedGroups(problem.ListValues(head), k)
		head = answer.UnderTest(head, k)
		if slices.Equal(problem.ListValues(head), values) && !slices.Equal(problem.ListNodes(head), nodes) {
			problem.Reject("the right values, but not in their original nodes (rule 3)")
		}
		return head
	})
	values := problem.Range(1, 9)
	for k := 1; k <= len(values); k++ {
		relink.Call(t, problem.List(values...), k).Returns(problem.List(reversedGroups(values, k)...))
	}
}

func TestLongListIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "nodes") {
		values := problem.Ints(rng, size, 0, 1_000)
		for _, k := range []int{2, size - 1, size/2 + 1} {
			reverseKGroup.Large(t, problem.List(values...), k).Returns(problem.List(reversedGroups(values, k)...))
		}
	}
}
