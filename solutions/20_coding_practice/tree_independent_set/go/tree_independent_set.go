package robber

func rob(root *TreeNode) int {
	with, without := totals(root)
	return max(with, without)
}

// totals returns a subtree's best totals with and without its root.
func totals(node *TreeNode) (with, without int) {
	if node == nil {
		return 0, 0
	}
	withLeft, withoutLeft := totals(node.Left)
	withRight, withoutRight := totals(node.Right)
	return node.Val + withoutLeft + withoutRight, max(withLeft, withoutLeft) + max(withRight, withoutRight)
}
