package vertical

import (
	"maps"
	"slices"
)

func verticalOrder(root *TreeNode) [][]int {
	type entry struct {
		node   *TreeNode
		column int
	}
	columns := map[int][]int{}
	for queue := []entry{{root, 0}}; len(queue) > 0; queue = queue[1:] {
		if node, column := queue[0].node, queue[0].column; node != nil {
			columns[column] = append(columns[column], node.Val)
			queue = append(queue, entry{node.Left, column - 1}, entry{node.Right, column + 1})
		}
	}

	var result [][]int
	for _, column := range slices.Sorted(maps.Keys(columns)) {
		result = append(result, columns[column])
	}
	return result
}
