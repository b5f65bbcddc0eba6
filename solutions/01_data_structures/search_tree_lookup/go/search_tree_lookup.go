package bst

// A TreeNode holds the key Val. Smaller keys are in its left subtree, and larger ones in its right.
type TreeNode struct {
	Val         int
	Left, Right *TreeNode
}

// Search looks up a key. The root of an empty tree is nil.
func Search(root *TreeNode, key int) *TreeNode {
	node := root
	for node != nil && node.Val != key {
		if key < node.Val {
			node = node.Left
		} else {
			node = node.Right
		}
	}
	return node
}

// Successor returns the next node after p, which is a node of the tree.
func Successor(root, p *TreeNode) *TreeNode {
	var best *TreeNode
	for node := root; node != nil; {
		if node.Val > p.Val {
			best, node = node, node.Left
		} else {
			node = node.Right
		}
	}
	return best
}
