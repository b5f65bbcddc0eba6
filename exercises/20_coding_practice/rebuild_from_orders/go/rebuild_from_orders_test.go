package rebuild_test

import (
	"testing"

	answer "exercises/20_coding_practice/rebuild_from_orders/go"
	"kit/check"
	"kit/problem"
)

var buildTree = problem.Func("buildTree", answer.UnderTest)

func appendPreorder(values []int, node *problem.TreeNode) []int {
	if node == nil {
		return values
	}
	values = append(values, node.Val)
	return appendPreorder(appendPreorder(values, node.Left), node.Right)
}

func TestTellsLeftFromRight(t *testing.T) {
	buildTree.Call(t, []int{0}, []int{0}).Returns(problem.Tree(0))
	buildTree.Call(t, []int{1, 2}, []int{2, 1}).Returns(problem.Tree(1, 2))
	buildTree.Call(t, []int{1, 2}, []int{1, 2}).Returns(problem.Tree(1, nil, 2))
}

func TestRebuildsBothSubtrees(t *testing.T) {
	buildTree.Call(t, []int{1, 2, 4, 3}, []int{2, 4, 1, 3}).Returns(problem.Tree(1, 2, 3, nil, 4))
	buildTree.Call(t, []int{0, 100_000, -100_000}, []int{100_000, 0, -100_000}).Returns(problem.Tree(0, 100_000, -100_000))
}

func TestRebuildsRandomTrees(t *testing.T) {
	for rng, size := range check.Cases(200, 16) {
		inorder := problem.Distinct(rng, size, -9, 9)
		root := problem.RandomTree(rng, inorder)
		buildTree.Call(t, appendPreorder(nil, root), inorder).Returns(root)
	}
}

func TestDeepTreeIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.Linear, 500, 64_000, "nodes") {
		preorder := problem.Distinct(rng, size, -size/2, size/2)
		for _, turns := range []string{"L", "R", "LR"} {
			root := problem.PathTree(preorder, turns)
			buildTree.Large(t, preorder, problem.TreeValues(root)).Returns(root)
		}
	}
}
