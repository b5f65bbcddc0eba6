package iterator_test

import (
	"testing"

	answer "exercises/20_coding_practice/bst_iterator/go"
	"kit/check"
	"kit/problem"
)

// iterate reads every key, and calls HasNext the given number of times before each one.
func iterate(root *problem.TreeNode, checks int) func(*problem.Steps) {
	keys := problem.TreeValues(root)
	return func(s *problem.Steps) {
		s.Call("Constructor", root)
		it := answer.Constructor(root)
		for _, key := range keys {
			for range checks {
				s.Call("HasNext").Equal(it.HasNext(), true)
			}
			s.Call("Next").Equal(it.Next(), key)
		}
		s.Call("HasNext").Equal(it.HasNext(), false)
	}
}

func TestReturnsTheKeysInOrder(t *testing.T) {
	problem.Sequence(t, iterate(problem.Tree(5, 3, 8, 1, 4), 0))
}

func TestHasNextDoesNotAdvance(t *testing.T) {
	problem.Sequence(t, iterate(problem.Tree(0, nil, 1_000_000), 2))
}

func TestMatchesTheModelOnRandomTrees(t *testing.T) {
	for rng, size := range check.Cases(200, 20) {
		problem.Sequence(t, iterate(problem.RandomTree(rng, problem.Sorted(problem.Distinct(rng, size, 0, 40))), rng.IntN(3)))
	}
}

func TestDoesNotCollectAllTheKeys(t *testing.T) {
	firstKeys := problem.Func("Constructor(%s), then 10 calls to Next", func(root *problem.TreeNode) []int {
		it := answer.Constructor(root)
		return problem.Slice(10, func(int) int { return it.Next() })
	})
	firstKeys.Large(t, problem.BalancedTree(problem.Range(0, 80_000))).MaxKiB(128).Returns(problem.Range(0, 10))
}

func TestDeepTreeIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.ConstantPerCall, 500, 64_000, "nodes") {
		keys := problem.Range(0, size)
		problem.LargeSequence(t, "iterating over a path that goes left", iterate(problem.PathTree(problem.Reversed(keys), "L"), 1))
		problem.LargeSequence(t, "iterating over a path that goes right", iterate(problem.PathTree(keys, "R"), 1))
	}
}
