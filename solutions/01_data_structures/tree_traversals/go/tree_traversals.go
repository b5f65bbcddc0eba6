package traversal

import "iter"

// A Node is the root of a binary tree. A missing child is nil.
type Node struct {
	Value       int
	Left, Right *Node
}

// PreOrder returns an iterator that visits each node before its subtrees.
func PreOrder(root *Node) iter.Seq[int] {
	return func(yield func(int) bool) {
		// The stack is created in here, so that every loop over the iterator gets its own.
		pending := stack{root}
		for len(pending) > 0 {
			node := pending.pop()
			if node == nil {
				continue
			}

			if !yield(node.Value) {
				return
			}

			// The left child is pushed last, so it is popped first.
			pending = append(pending, node.Right, node.Left)
		}
	}
}

// InOrder returns an iterator that visits each node between its subtrees.
func InOrder(root *Node) iter.Seq[int] {
	return func(yield func(int) bool) {
		var path stack
		path.pushLeftEdge(root)
		for len(path) > 0 {
			// The node on top has no unvisited nodes in its left subtree.
			node := path.pop()
			if !yield(node.Value) {
				return
			}
			path.pushLeftEdge(node.Right)
		}
	}
}

// PostOrder returns an iterator that visits each node after its subtrees.
func PostOrder(root *Node) iter.Seq[int] {
	return func(yield func(int) bool) {
		var path stack
		var previous *Node
		path.pushLeftEdge(root)
		for len(path) > 0 {
			// A subtree's root is yielded last, so the right subtree is finished exactly when the right
			// child was the previous node. That makes a visited set unnecessary.
			node := path[len(path)-1]
			if node.Right != nil && node.Right != previous {
				path.pushLeftEdge(node.Right)
				continue
			}

			previous = path.pop()
			if !yield(node.Value) {
				return
			}
		}
	}
}

// A stack holds the nodes that a traversal has to come back to.
type stack []*Node

func (s *stack) pop() *Node {
	last := len(*s) - 1
	node := (*s)[last]
	*s = (*s)[:last]
	return node
}

// pushLeftEdge pushes node, its left child, that child's left child, and so on.
func (s *stack) pushLeftEdge(node *Node) {
	for ; node != nil; node = node.Left {
		*s = append(*s, node)
	}
}
