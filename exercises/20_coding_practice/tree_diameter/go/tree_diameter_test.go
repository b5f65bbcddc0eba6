package diameter_test

import (
	"testing"

	answer "exercises/20_coding_practice/tree_diameter/go"
	"kit/check"
	"kit/problem"
)

var diameterOfBinaryTree = problem.Func("diameterOfBinaryTree", answer.UnderTest)

func TestCountsEdges(t *testing.T) {
	diameterOfBinaryTree.Call(t, problem.Tree(1)).Returns(0)
	diameterOfBinaryTree.Call(t, problem.Tree(1, 2)).Returns(1)
	diameterOfBinaryTree.Call(t, problem.Tree(1, 2, 3, 4, 5)).Returns(3)
}

func TestPathMayAvoidTheRoot(t *testing.T) {
	diameterOfBinaryTree.Call(t, problem.Tree(1, 2, nil, 3, 4, 5, nil, nil, 6)).Returns(4)
}

func TestKeepsNoStateBetweenCalls(t *testing.T) {
	diameterOfBinaryTree.Call(t, problem.Tree(1, 2, 3)).Returns(2)
	diameterOfBinaryTree.Call(t, problem.Tree(1)).Returns(0)
}

func TestMatchesBruteForceOnRandomTrees(t *testing.T) {
	for rng, size := range check.Cases(400, 25) {
		root, longest := problem.RandomTree(rng, problem.Ints(rng, size, -3, 3)), 0
		for _, node := range problem.TreeNodes(root) {
			longest = max(longest, problem.Height(node.Left)+problem.Height(node.Right))
		}
		diameterOfBinaryTree.Call(t, root).Returns(longest)
	}
}

func TestDeepTreeIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 600, 80_000, "levels") {
		diameterOfBinaryTree.Large(t, problem.PathTree(make([]int, size), "LR")).Returns(size - 1)
	}
}
