package symmetric_test

import (
	"testing"

	answer "exercises/20_coding_practice/tree_mirror_check/go"
	"kit/check"
	"kit/problem"
)

var isSymmetric = problem.Func("isSymmetric", answer.UnderTest)

func mirrored(node *problem.TreeNode) *problem.TreeNode {
	if node == nil {
		return nil
	}
	return &problem.TreeNode{Val: node.Val, Left: mirrored(node.Right), Right: mirrored(node.Left)}
}

func TestSymmetricTrees(t *testing.T) {
	isSymmetric.Call(t, problem.Tree(1)).Returns(true)
	isSymmetric.Call(t, problem.Tree(1, 2, 2, nil, 3, 3)).Returns(true)
}

func TestValuesMustMatch(t *testing.T) {
	isSymmetric.Call(t, problem.Tree(1, 2, 2, 3, 4, 5, 3)).Returns(false)
	isSymmetric.Call(t, problem.Tree(1, 2, 2, 3, 4, 4, 5)).Returns(false)
}

func TestShapesMustMatch(t *testing.T) {
	isSymmetric.Call(t, problem.Tree(1, 2, 2, nil, 3, nil, 3)).Returns(false)
	for _, value := range []int{0, -1, -100, 100} {
		isSymmetric.Call(t, problem.Tree(1, value)).Returns(false)
		isSymmetric.Call(t, problem.Tree(1, nil, value)).Returns(false)
	}
}

func TestMatchesTheMirrorImageOnRandomTrees(t *testing.T) {
	for rng, size := range check.Cases(400, 7) {
		half := func() *problem.TreeNode { return problem.RandomTree(rng, problem.Choices(rng, size, 0, 0, 0, -12)) }
		left := half()
		root := &problem.TreeNode{Left: left, Right: check.Pick(rng, mirrored(left), half(), half())}
		isSymmetric.Call(t, root).Returns(problem.SameTree(root, mirrored(root)))
	}
}

func TestDeepTreesAreFastEnough(t *testing.T) {
	values := make([]int, 499)
	root := &problem.TreeNode{Left: problem.PathTree(values, "LR"), Right: problem.PathTree(values, "RL")}
	isSymmetric.Large(t, root).Returns(true)
	values[498] = 1
	root.Right = problem.PathTree(values, "RL")
	isSymmetric.Large(t, root).Returns(false)
}
