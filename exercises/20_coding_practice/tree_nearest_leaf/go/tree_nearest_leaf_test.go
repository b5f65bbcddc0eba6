package mindepth_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/tree_nearest_leaf/go"
	"kit/check"
	"kit/problem"
)

var minDepth = problem.Func("minDepth", answer.UnderTest)

func leafDepths(node *problem.TreeNode, depth int) []int {
	switch {
	case node == nil:
		return nil
	case node.Left == nil && node.Right == nil:
		return []int{depth}
	}
	return append(leafDepths(node.Left, depth+1), leafDepths(node.Right, depth+1)...)
}

func TestCountsNodes(t *testing.T) {
	minDepth.Call(t, problem.Tree()).Returns(0)
	minDepth.Call(t, problem.Tree(1)).Returns(1)
	minDepth.Call(t, problem.Tree(1, 2, 3, 4, 5)).Returns(2)
}

func TestNodeWithOneChildIsNotALeaf(t *testing.T) {
	minDepth.Call(t, problem.Tree(1, 2)).Returns(2)
	minDepth.Call(t, problem.Tree(1, nil, 2, nil, 3)).Returns(3)
}

func TestMatchesBruteForceOnRandomTrees(t *testing.T) {
	for rng, size := range check.Cases(300, 25) {
		root := problem.RandomTree(rng, problem.Ints(rng, size, -2, 2))
		minDepth.Call(t, root).Returns(slices.Min(leafDepths(root, 1)))
	}
}

func TestLargeTreesAreFastEnough(t *testing.T) {
	minDepth.Large(t, problem.BalancedTree(make([]int, 4_095))).Returns(12)
	minDepth.Large(t, problem.PathTree(make([]int, 5_000), "LR")).Returns(5_000)
}
