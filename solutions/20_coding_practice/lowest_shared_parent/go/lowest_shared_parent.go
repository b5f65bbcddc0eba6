package ancestor

func lowestCommonAncestor(root, p, q *TreeNode) *TreeNode {
	var lowest *TreeNode
	// count returns how many of p and q are in a subtree.
	var count func(*TreeNode) int
	count = func(node *TreeNode) int {
		if node == nil {
			return 0
		}
		found := count(node.Left) + count(node.Right)
		if node == p || node == q {
			found++
		}
		if found == 2 && lowest == nil {
			lowest = node
		}
		return found
	}
	count(root)
	return lowest
}
