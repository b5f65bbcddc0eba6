package validate_test

import (
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/bst_validate/go"
	"kit/check"
	"kit/problem"
)

var isValidBST = problem.Func("isValidBST", answer.UnderTest)

func TestAcceptsValidTrees(t *testing.T) {
	isValidBST.Call(t, problem.Tree(0)).Returns(true)
	isValidBST.Call(t, problem.Tree(5, 2, 8, nil, nil, 6, 9)).Returns(true)
}

func TestRejectsAChildOnTheWrongSide(t *testing.T) {
	isValidBST.Call(t, problem.Tree(1, 2)).Returns(false)
	isValidBST.Call(t, problem.Tree(2, nil, 1)).Returns(false)
}

func TestRejectsEqualKeys(t *testing.T) {
	isValidBST.Call(t, problem.Tree(0, 0)).Returns(false)
	isValidBST.Call(t, problem.Tree(0, nil, 0)).Returns(false)
}

func TestChecksEveryAncestor(t *testing.T) {
	isValidBST.Call(t, problem.Tree(5, 2, 8, nil, nil, 4, 9)).Returns(false)
	isValidBST.Call(t, problem.Tree(5, 2, 8, 1, 6)).Returns(false)
}

func TestHandlesExtremeKeys(t *testing.T) {
	isValidBST.Call(t, problem.Tree(0, math.MinInt32, math.MaxInt32)).Returns(true)
	isValidBST.Call(t, problem.Tree(math.MinInt32, nil, math.MaxInt32, math.MaxInt32-1)).Returns(true)
	isValidBST.Call(t, problem.Tree(math.MinInt32, math.MinInt32)).Returns(false)
	isValidBST.Call(t, problem.Tree(math.MaxInt32, nil, math.MaxInt32)).Returns(false)
}

func TestMatchesBruteForceOnRandomTrees(t *testing.T) {
	for rng, size := range check.Cases(1_000, 12) {
		keys := problem.Sorted(problem.Distinct(rng, size, -7, 7))
		keys[rng.IntN(size)] += rng.IntN(7) - 3
		isValidBST.Call(t, problem.RandomTree(rng, keys)).Returns(slices.Equal(keys, slices.Compact(problem.Sorted(keys))))
	}
}

func TestDeepTreeIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 500, 64_000, "nodes") {
		keys := problem.Range(0, size)
		isValidBST.Large(t, problem.PathTree(keys, "R")).Returns(true)
		isValidBST.Large(t, problem.PathTree(problem.Reversed(keys), "L")).Returns(true)

		zigzag := problem.Slice(size, func(i int) int { return []int{i / 2, size - i/2}[i%2] })
		isValidBST.Large(t, problem.PathTree(zigzag, "RL")).Returns(true)

		// The last key is valid for every ancestor but the root.
		path := problem.PathTree(problem.Reversed(keys), "L")
		isValidBST.Large(t, &problem.TreeNode{Val: 0, Right: path}).Returns(false)
	}
}
