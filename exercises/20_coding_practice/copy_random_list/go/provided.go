package randomlist

// A Node is a node of a linked list with a second pointer.
type Node struct {
	Val    int
	Next   *Node
	Random *Node
}

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(head *Node) *Node = copyRandomList
