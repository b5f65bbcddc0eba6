package subtree_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/tree_contains_tree/go"
	"kit/check"
	"kit/problem"
)

var isSubtree = problem.Func("isSubtree", answer.UnderTest)

func TestFindsASubtree(t *testing.T) {
	for _, sub := range [][]any{{2, 3}, {4}, {1, 2, 4, 3}} {
		isSubtree.Call(t, problem.Tree(1, 2, 4, 3), problem.Tree(sub...)).Returns(true)
	}
}

func TestShapeMustMatch(t *testing.T) {
	for _, sub := range [][]any{{2}, {2, nil, 3}, {1, 2, 4}, {1, 3, 4}} {
		isSubtree.Call(t, problem.Tree(1, 2, 4, 3), problem.Tree(sub...)).Returns(false)
	}
}

func TestWholeValuesMustMatch(t *testing.T) {
	for _, value := range []int{12, -2, 21, 258} {
		isSubtree.Call(t, problem.Tree(value), problem.Tree(2)).Returns(false)
	}
	isSubtree.Call(t, problem.Tree(-1), problem.Tree(-2)).Returns(false)
	isSubtree.Call(t, problem.Tree(1, 23), problem.Tree(12, 3)).Returns(false)
}

func TestMatchesBruteForceOnRandomTrees(t *testing.T) {
	for rng, size := range check.Cases(600, 14) {
		root := problem.RandomTree(rng, problem.Choices(rng, size, 0, 0, -1))
		sub := problem.RandomTree(rng, problem.Choices(rng, 1+rng.IntN(4), 0, 0, -1))
		matches := func(node *problem.TreeNode) bool { return problem.SameTree(node, sub) }
		isSubtree.Call(t, root, sub).Returns(slices.ContainsFunc(problem.TreeNodes(root), matches))
	}
}

func TestDeepTreesAreFastEnough(t *testing.T) {
	root, values := problem.PathTree(make([]int, 600), "L"), make([]int, 300)
	isSubtree.Large(t, root, problem.PathTree(values, "L")).Returns(true)
	values[299] = 1
	isSubtree.Large(t, root, problem.PathTree(values, "L")).Returns(false)
}
