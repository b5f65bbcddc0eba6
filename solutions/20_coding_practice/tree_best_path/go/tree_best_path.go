package bestpath

func maxPathSum(root *TreeNode) int {
	best := root.Val
	// gain returns the best sum of a path down from node, or 0 if it's better to take none.
	var gain func(*TreeNode) int
	gain = func(node *TreeNode) int {
		if node == nil {
			return 0
		}
		left, right := gain(node.Left), gain(node.Right)
		best = max(best, left+node.Val+right)
		return max(0, node.Val+max(left, right))
	}
	gain(root)
	return best
}
