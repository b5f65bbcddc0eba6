package bipartition

func possibleBipartition(n int, dislikes [][]int) bool {
	neighbors := make([][]int, n+1)
	for _, pair := range dislikes {
		a, b := pair[0], pair[1]
		neighbors[a] = append(neighbors[a], b)
		neighbors[b] = append(neighbors[b], a)
	}

	// The colors are 1 and -1, and 0 means that a service has none yet.
	color := make([]int, n+1)
	for start := 1; start <= n; start++ {
		if color[start] != 0 {
			continue
		}
		color[start] = 1
		for queue := []int{start}; len(queue) > 0; queue = queue[1:] {
			service := queue[0]
			for _, other := range neighbors[service] {
				if color[other] == color[service] {
					return false
				}
				if color[other] == 0 {
					color[other] = -color[service]
					queue = append(queue, other)
				}
			}
		}
	}
	return true
}
