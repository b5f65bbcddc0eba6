// # Clone Graph
//
// A user wants to experiment on a copy of a network diagram. Given one node of a connected, undirected
// graph, make a deep copy of the graph and return the copy of that node.
//
// 1. Each node gets exactly one copy, with the same value. A copy's neighbors are the copies of the
//    original's neighbors, in any order.
// 2. Don't modify the original graph.
// 3. The graph has 0 to 150,000 nodes, with the distinct values 1 to n. It may have cycles, but no
//    duplicate edges or self-loops. For an empty graph, `node` and the result are `nil`.
// 4. Use O(n + m) time for n nodes and m edges.
//
// Example: the tests show the neighbors of each node in turn, so `[[2, 3], [1], [1]]` is a graph in
// which node 1 is connected to nodes 2 and 3. You are given node 1.
//
// How it's tested: the tests check your copies of examples and random graphs. The time for a graph
// of 128,000 nodes is compared with the time for a small one.

package clone

// provided.go declares this type:
//
//	type Node struct {
//		Val       int
//		Neighbors []*Node
//	}

func cloneGraph(node *Node) *Node {
	panic("step 1: traverse the graph, and map each node to its copy")
}
