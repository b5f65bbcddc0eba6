package invert_test

import (
	"testing"

	answer "exercises/20_coding_practice/tree_invert/go"
	"kit/check"
	"kit/problem"
)

var invertTree = problem.Func("invertTree", answer.UnderTest)

func mirrored(node *problem.TreeNode) *problem.TreeNode {
	if node == nil {
		return nil
	}
	return &problem.TreeNode{Val: node.Val, Left: mirrored(node.Right), Right: mirrored(node.Left)}
}

func TestEmptyTreeAndSingleNode(t *testing.T) {
	invertTree.Call(t, problem.Tree()).Returns(problem.Tree())
	invertTree.Call(t, problem.Tree(0)).Returns(problem.Tree(0))
}

func TestSwapsAtEveryLevel(t *testing.T) {
	invertTree.Call(t, problem.Tree(4, 2, 6, 1, 3, nil, 7)).Returns(problem.Tree(4, 6, 2, 7, nil, 3, 1))
}

func TestOnlyChildChangesSides(t *testing.T) {
	invertTree.Call(t, problem.Tree(1, 2)).Returns(problem.Tree(1, nil, 2))
	invertTree.Call(t, problem.PathTree(problem.Range(0, 100), "R")).Returns(problem.PathTree(problem.Range(0, 100), "L"))
}

func TestMatchesAMirroredCopyOnRandomTrees(t *testing.T) {
	for rng, size := range check.Cases(100, 20) {
		root := problem.RandomTree(rng, problem.Ints(rng, size, -5, 5))
		invertTree.Call(t, root).Returns(mirrored(root))
	}
}
