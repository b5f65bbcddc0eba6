// # Breadth-first search (BFS) and depth-first search (DFS)
//
// Which services does a request reach? The nodes are numbered from 0, and `graph[node]` lists the
// nodes that `node` has an edge to. The graph may have cycles, self-loops and duplicate edges.
// Implement `BFS` and `DFS`.
//
// 1. Both return every node that is reachable from `start` exactly once, beginning with `start`.
// 2. Both process each neighbor list in order.
// 3. `BFS` returns the nodes in the order they are discovered: `start`, then its neighbors, then
//    their neighbors, and so on.
// 4. `DFS` returns the nodes in the order they are entered. It enters each neighbor that hasn't
//    been entered yet, and explores it completely before moving on to the next.
// 5. Don't modify the graph.
// 6. Don't use recursion. A goroutine's stack grows, but overflowing its limit crashes the program.
// 7. Use O(V + E) time for V nodes and E edges.
//
// Example: for `[[1, 2], [2, 3], [4], [0], []]` and a `start` of 0, the BFS order is
// `[0, 1, 2, 3, 4]`, and the DFS order is `[0, 1, 2, 4, 3]`.
//
// How it's tested: examples and random graphs are compared with simple models. The tests also
// search a path and a star of 300,000 nodes, with the stack limited to 1 MB.

package traversal

// BFS returns the reachable nodes in breadth-first order.
func BFS(graph [][]int, start int) []int {
	panic("step 1: visit the nodes with a queue")
}

// DFS returns the reachable nodes in depth-first order.
func DFS(graph [][]int, start int) []int {
	panic("step 2: visit the nodes with a stack")
}
