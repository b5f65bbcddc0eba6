// # Delete Node in a BST
//
// When a record is deleted, its key has to be removed from a binary search tree (BST). Remove `key`
// and return the root of the resulting tree.
//
// 1. The result is a valid BST that contains all the other keys. Any such tree is accepted.
// 2. `key` may not be in the tree, and the tree may be empty.
// 3. The tree has up to 160,000 nodes with distinct keys. All keys are between -10^5 and 10^5.
// 4. Use O(h) time for a tree of height h.
//
// Example: deleting 5 from `[5, 3, 8, nil, nil, 6, 9]` may produce `[6, 3, 8, nil, nil, nil, 9]`.
// Trees are shown in level order, with `nil` for a missing child.
//
// How it's tested: the tests check the keys of the result in order, for examples and random trees.
// The time per deletion from a balanced tree of 128,000 nodes is compared with that in a small
// tree.

package bstdelete

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

func deleteNode(root *TreeNode, key int) *TreeNode {
	panic("step 1: find the node, then replace it with a child or its successor")
}
