package clone

// A Node is a node of an undirected graph.
type Node struct {
	Val       int
	Neighbors []*Node
}

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(node *Node) *Node = cloneGraph
