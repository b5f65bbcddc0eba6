package distance

func distanceK(root *TreeNode, target *TreeNode, k int) []int {
	var values []int
	var collect func(node *TreeNode, depth int)
	collect = func(node *TreeNode, depth int) {
		if node == nil || depth < 0 {
			return
		}
		if depth == 0 {
			values = append(values, node.Val)
		}
		collect(node.Left, depth-1)
		collect(node.Right, depth-1)
	}
	// find returns the distance from node down to the target, or -1 if it isn't in the subtree.
	var find func(*TreeNode) int
	find = func(node *TreeNode) int {
		if node == nil {
			return -1
		}
		if node == target {
			collect(node, k)
			return 0
		}
		below, other := find(node.Left), node.Right
		if below < 0 {
			below, other = find(node.Right), node.Left
		}
		if below < 0 {
			return -1
		}
		distance := below + 1
		if distance == k {
			values = append(values, node.Val)
		}
		collect(other, k-distance-1)
		return distance
	}
	find(root)
	return values
}
