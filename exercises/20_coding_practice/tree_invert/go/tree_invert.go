// # Invert Binary Tree
//
// A user interface displays a hierarchy from left to right, but right-to-left languages need the
// mirror image. Invert the binary tree and return its root.
//
// 1. Swap the left and right subtrees of every node, at every level.
// 2. The tree has 0 to 100 nodes, with values between -100 and 100. An empty tree is `nil`.
//
// Example: `[4, 2, 6, 1, 3, nil, 7]` (in level order, with `nil` for a missing child) becomes
// `[4, 6, 2, 7, nil, 3, 1]`.
//
// How it's tested: examples, random trees and a tree that is 100 levels deep are compared with a
// mirrored copy.

package invert

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

func invertTree(root *TreeNode) *TreeNode {
	panic("step 1: swap the subtrees of every node")
}
