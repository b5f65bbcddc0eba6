package pathsum_test

import (
	"testing"

	answer "exercises/20_coding_practice/path_sum_any/go"
	"kit/check"
	"kit/problem"
)

var pathSum = problem.Func("pathSum", answer.UnderTest)

func pathsFrom(node *problem.TreeNode, target int) (paths int) {
	if node == nil {
		return 0
	}
	if node.Val == target {
		paths++
	}
	return paths + pathsFrom(node.Left, target-node.Val) + pathsFrom(node.Right, target-node.Val)
}

func TestPathsMayStartAndEndAnywhere(t *testing.T) {
	pathSum.Call(t, problem.Tree(1, 2, 3, 1), 3).Returns(3)
}

func TestPathHasAtLeastOneNode(t *testing.T) {
	pathSum.Call(t, problem.Tree(), 0).Returns(0)
	pathSum.Call(t, problem.Tree(1), 0).Returns(0)
}

func TestPathsOnlyGoDownward(t *testing.T) {
	pathSum.Call(t, problem.Tree(5, 1, 3), 2).Returns(0)
}

func TestSumsMayExceed32Bits(t *testing.T) {
	pathSum.Call(t, problem.PathTree([]int{1e9, 1e9, 1e9, 1e9, 294_967_296}, "L"), 0).Returns(0)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 25) {
		root, target, paths := problem.RandomTree(rng, problem.Ints(rng, size, -3, 3)), rng.IntN(9)-4, 0
		for _, node := range problem.TreeNodes(root) {
			paths += pathsFrom(node, target)
		}
		pathSum.Call(t, root, target).Returns(paths)
	}
}

func TestDeepTreeIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "levels") {
		target := 1 + size/150
		pathSum.Large(t, problem.PathTree(problem.Repeat(size, 1), "LR"), target).Returns(size - target + 1)
	}
}
