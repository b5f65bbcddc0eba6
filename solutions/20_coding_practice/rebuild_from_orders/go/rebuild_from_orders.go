package rebuild

func buildTree(preorder []int, inorder []int) *TreeNode {
	indexOf := make(map[int]int, len(inorder))
	for i, value := range inorder {
		indexOf[value] = i
	}

	// build returns the subtree of inorder[start:end]. It creates the nodes in pre-order, so its root is
	// always the next value of preorder.
	next := 0
	var build func(start, end int) *TreeNode
	build = func(start, end int) *TreeNode {
		if start >= end {
			return nil
		}

		node := &TreeNode{Val: preorder[next]}
		next++

		middle := indexOf[node.Val]
		node.Left = build(start, middle)
		node.Right = build(middle+1, end)
		return node
	}

	return build(0, len(inorder))
}
