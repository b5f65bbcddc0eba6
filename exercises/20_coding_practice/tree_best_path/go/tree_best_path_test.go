package bestpath_test

import (
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/tree_best_path/go"
	"kit/check"
	"kit/problem"
)

var maxPathSum = problem.Func("maxPathSum", answer.UnderTest)

// sumsFrom returns the sum of every path down from node, including the empty one.
func sumsFrom(node *problem.TreeNode) []int {
	sums := []int{0}
	if node != nil {
		for _, sum := range append(sumsFrom(node.Left), sumsFrom(node.Right)...) {
			sums = append(sums, node.Val+sum)
		}
	}
	return sums
}

func TestPathMayAvoidTheRootAndTheLeaves(t *testing.T) {
	maxPathSum.Call(t, problem.Tree(-9, 1, 2, nil, nil, 5, 4, nil, nil, -3)).Returns(11)
}

func TestPathDoesNotBranch(t *testing.T) {
	maxPathSum.Call(t, problem.Tree(1, 2, nil, 3, 4)).Returns(9)
}

func TestAllValuesMayBeNegative(t *testing.T) {
	maxPathSum.Call(t, problem.Tree(-3, -1, -2)).Returns(-1)
	maxPathSum.Call(t, problem.Tree(-1_000)).Returns(-1_000)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 20) {
		root, best := problem.RandomTree(rng, problem.Ints(rng, size, -9, 9)), math.MinInt
		for _, node := range problem.TreeNodes(root) {
			best = max(best, slices.Max(sumsFrom(node.Left))+node.Val+slices.Max(sumsFrom(node.Right)))
		}
		maxPathSum.Call(t, root).Returns(best)
	}
}

func TestDeepTreeIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 600, 80_000, "levels") {
		maxPathSum.Large(t, problem.PathTree(problem.Repeat(size, 1_000), "LR")).Returns(size * 1_000)
	}
}
