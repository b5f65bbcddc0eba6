package validate

import "math"

func isValidBST(root *TreeNode) bool {
	// The keys have 32 bits, so none of them equals these 64-bit bounds.
	return isValidBetween(root, math.MinInt, math.MaxInt)
}

// isValidBetween reports whether a subtree is a BST whose keys are strictly between low and high.
func isValidBetween(node *TreeNode, low, high int) bool {
	if node == nil {
		return true
	}
	if node.Val <= low || node.Val >= high {
		return false
	}

	// Each side gets one new bound, and keeps the other one from its ancestors.
	return isValidBetween(node.Left, low, node.Val) && isValidBetween(node.Right, node.Val, high)
}
