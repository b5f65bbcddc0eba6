package center

func findMinHeightTrees(n int, edges [][]int) []int {
	neighbors := make([][]int, n)
	for _, edge := range edges {
		a, b := edge[0], edge[1]
		neighbors[a] = append(neighbors[a], b)
		neighbors[b] = append(neighbors[b], a)
	}
	degree := make([]int, n)
	var leaves []int
	for node := range n {
		degree[node] = len(neighbors[node])
		if degree[node] <= 1 {
			leaves = append(leaves, node)
		}
	}
	for remaining := n; remaining > 2; {
		remaining -= len(leaves)
		var next []int
		for _, leaf := range leaves {
			for _, node := range neighbors[leaf] {
				degree[node]--
				if degree[node] == 1 {
					next = append(next, node)
				}
			}
		}
		leaves = next
	}
	return leaves
}
