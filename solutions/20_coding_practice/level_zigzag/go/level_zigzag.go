package zigzag

import "slices"

func zigzagLevelOrder(root *TreeNode) [][]int {
	if root == nil {
		return nil
	}
	var levels [][]int
	for level := []*TreeNode{root}; len(level) > 0; {
		var values []int
		var next []*TreeNode
		for _, node := range level {
			values = append(values, node.Val)
			if node.Left != nil {
				next = append(next, node.Left)
			}
			if node.Right != nil {
				next = append(next, node.Right)
			}
		}
		if len(levels)%2 == 1 {
			slices.Reverse(values)
		}
		levels, level = append(levels, values), next
	}
	return levels
}
