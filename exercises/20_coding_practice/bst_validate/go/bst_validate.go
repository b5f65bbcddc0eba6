// # Validate Binary Search Tree
//
// An index is stored as a binary search tree (BST), and you suspect that it is corrupt. Return whether
// the tree is a valid BST.
//
// 1. Every key in a node's left subtree must be less than the node's key, and every key in its right
//    subtree must be greater. A tree with equal keys is therefore invalid.
// 2. The tree has 1 to 100,000 nodes, with keys from -2^31 to 2^31 - 1.
// 3. Use O(n) time.
//
// Example: `[5, 2, 8, nil, nil, 4, 9]` is invalid. The 4 is a valid left child of 8, but it is in the
// right subtree of 5. Trees are shown in level order, with `nil` for a missing child.
//
// How it's tested: examples and random trees are checked against a brute-force solution. The time for
// a tree that is up to 64,000 levels deep is compared with the time for a shallow one. Recursion is
// fine.

package validate

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

func isValidBST(root *TreeNode) bool {
	panic("step 1: check each key against the bounds from its ancestors")
}
