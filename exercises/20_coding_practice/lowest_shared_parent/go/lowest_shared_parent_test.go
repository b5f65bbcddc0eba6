package ancestor_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/lowest_shared_parent/go"
	"kit/check"
	"kit/problem"
)

var lowestCommonAncestor = problem.Func("lowestCommonAncestor(%s, node %s, node %s)", func(root *problem.TreeNode, p, q int) int {
	nodes, values := problem.TreeNodes(root), problem.TreeValues(root)
	result := answer.UnderTest(root, nodes[slices.Index(values, p)], nodes[slices.Index(values, q)])
	if result == nil {
		problem.Reject("nil")
	}
	if !slices.Contains(nodes, result) {
		problem.Reject("a node with the value %d that isn't part of the tree", result.Val)
	}
	return result.Val
})

func TestFindsTheDeepestCommonAncestor(t *testing.T) {
	lowestCommonAncestor.Call(t, problem.Tree(1, 2, 3, 4, 5), 4, 5).Returns(2)
	lowestCommonAncestor.Call(t, problem.Tree(1, 2, 3, 4, 5), 4, 3).Returns(1)
}

func TestNodeIsItsOwnAncestor(t *testing.T) {
	lowestCommonAncestor.Call(t, problem.Tree(1, 2, 3, 4, 5), 2, 5).Returns(2)
	lowestCommonAncestor.Call(t, problem.Tree(-1_000_000_000, 0), 0, -1_000_000_000).Returns(-1_000_000_000)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 18) {
		values := problem.Distinct(rng, size+1, -10, 10)
		root, pair := problem.RandomTree(rng, values), problem.Shuffled(rng, values)[:2]
		lowest := root
		for _, node := range problem.TreeNodes(root) {
			below := problem.TreeValues(node)
			if slices.Contains(below, pair[0]) && slices.Contains(below, pair[1]) && problem.Height(node) < problem.Height(lowest) {
				lowest = node
			}
		}
		lowestCommonAncestor.Call(t, root, pair[0], pair[1]).Returns(lowest.Val)
	}
}

func TestDeepTreeIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 625, 80_000, "levels") {
		left := problem.PathTree(problem.Range(1, size), "LR")
		lowestCommonAncestor.Large(t, left, size-1, size-10).Returns(size - 10)
		// The two paths have only the root in common.
		right := problem.PathTree(problem.Range(size+1, 2*size), "LR")
		lowestCommonAncestor.Large(t, &problem.TreeNode{Left: left, Right: right}, size-1, 2*size-1).Returns(0)
	}
}
