package bstdelete_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/bst_delete/go"
	"kit/check"
	"kit/problem"
)

var deleteNode = problem.Func("deleteNode", answer.UnderTest)

func hasKeys(keys []int) func(*problem.TreeNode) bool {
	return func(root *problem.TreeNode) bool { return slices.Equal(problem.TreeValues(root), keys) }
}

func deletes(t *testing.T, root *problem.TreeNode, key int) {
	t.Helper()
	rest := slices.DeleteFunc(problem.TreeValues(root), func(other int) bool { return other == key })
	deleteNode.Call(t, root, key).Satisfies("a valid BST with the keys "+check.Show(rest), hasKeys(rest))
}

func TestDeletesANodeWithAtMostOneChild(t *testing.T) {
	deletes(t, problem.Tree(5), 5)
	deletes(t, problem.Tree(5, 3, 8), 3)
	deletes(t, problem.Tree(5, 3, 8, nil, nil, 6), 8)
}

func TestDeletesANodeWithTwoChildren(t *testing.T) {
	deletes(t, problem.Tree(5, 3, 8, nil, nil, 6, 9), 5)
}

func TestKeyMayBeMissing(t *testing.T) {
	deletes(t, problem.Tree(), 0)
	deletes(t, problem.Tree(5, 3, 8), 4)
}

func TestDeletesFromRandomTrees(t *testing.T) {
	for rng, size := range check.Cases(600, 18) {
		deletes(t, problem.RandomTree(rng, problem.Sorted(problem.Distinct(rng, size, -10, 10))), rng.IntN(21)-10)
	}
}

var deleteAll = problem.Func("deleteNode on %s, once for each key of %s", func(root *problem.TreeNode, keys []int) *problem.TreeNode {
	for _, key := range keys {
		root = answer.UnderTest(root, key)
	}
	return root
})

func TestLargeTreeIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.LogNPerCall, 1_000, 128_000, "nodes") {
		keys := problem.Range(-size/2, size/2)
		order := problem.Shuffled(rng, keys)
		deleteAll.Large(t, problem.BalancedTree(keys), order[:size/16]).
			Satisfies("a valid BST with the other keys", hasKeys(problem.Sorted(order[size/16:])))
	}
}

func TestMissingKeysAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.LogNPerCall, 1_000, 128_000, "nodes") {
		order := problem.Shuffled(rng, problem.Range(-size/2, size/2+size/16))
		missing := order[:size/16]
		keys := problem.Sorted(order[size/16:])
		deleteAll.Large(t, problem.BalancedTree(keys), missing).Satisfies("a valid BST with the same keys", hasKeys(keys))
	}
}
