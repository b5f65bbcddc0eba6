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
	lowestCommonAncestor.Large(t, problem.PathTree(problem.Range(1, 80_000), "LR"), 79_999, 79_990).Returns(79_990)
	// The two paths have only the root in common.
	left, right := problem.PathTree(problem.Range(1, 80_000), "LR"), problem.PathTree(problem.Range(80_001, 160_000), "LR")
	lowestCommonAncestor.Large(t, &problem.TreeNode{Left: left, Right: right}, 79_999, 159_999).Returns(0)
}
