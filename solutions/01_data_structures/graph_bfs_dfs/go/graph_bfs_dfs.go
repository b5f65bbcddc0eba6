package traversal

import "slices"

// BFS returns the reachable nodes in breadth-first order.
func BFS(graph [][]int, start int) []int {
	discovered := make([]bool, len(graph))
	discovered[start] = true
	// The nodes from order[next] onward are the queue.
	order := []int{start}
	for next := 0; next < len(order); next++ {
		for _, neighbor := range graph[order[next]] {
			if !discovered[neighbor] {
				discovered[neighbor] = true
				order = append(order, neighbor)
			}
		}
	}
	return order
}

// DFS returns the reachable nodes in depth-first order.
func DFS(graph [][]int, start int) []int {
	entered := make([]bool, len(graph))
	var order []int
	for stack := []int{start}; len(stack) > 0; {
		node := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		if entered[node] {
			continue
		}
		entered[node] = true
		order = append(order, node)
		// The first neighbor has to end up on top.
		for _, neighbor := range slices.Backward(graph[node]) {
			stack = append(stack, neighbor)
		}
	}
	return order
}
