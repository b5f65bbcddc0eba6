package bst_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/bst_from_sorted/go"
	"kit/check"
	"kit/problem"
)

var sortedArrayToBST = problem.Func("sortedArrayToBST", answer.UnderTest)

func isBalanced(node *problem.TreeNode) bool {
	if node == nil {
		return true
	}
	left, right := problem.Height(node.Left), problem.Height(node.Right)
	return max(left-right, right-left) <= 1 && isBalanced(node.Left) && isBalanced(node.Right)
}

func balancedBST(nums []int) (string, func(*problem.TreeNode) bool) {
	return "a height-balanced BST with these values", func(root *problem.TreeNode) bool {
		return slices.Equal(problem.TreeValues(root), nums) && isBalanced(root)
	}
}

func TestOnlyOneBalancedTree(t *testing.T) {
	sortedArrayToBST.Call(t, []int{0}).Returns(problem.Tree(0))
	sortedArrayToBST.Call(t, []int{-5, 0, 9}).Returns(problem.Tree(0, -5, 9))
}

func TestEverySubtreeIsBalanced(t *testing.T) {
	for rng, size := range check.Cases(80, 40) {
		nums := problem.Sorted(problem.Distinct(rng, size, -50, 50))
		sortedArrayToBST.Call(t, nums).Satisfies(balancedBST(nums))
	}
}

func TestLongSliceIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.NLogN, 1_000, 128_000, "values") {
		nums := problem.Range(-size/2, size/2)
		sortedArrayToBST.Large(t, nums).Satisfies(balancedBST(nums))
	}
}
