// # Convert Sorted Array to Binary Search Tree
//
// You are rebuilding an index from a sorted dump. Inserting the keys one by one would produce a tree
// that is effectively a linked list. Build a balanced binary search tree and return its root.
//
// 1. An in-order traversal (left subtree, node, right subtree) must yield `nums`.
// 2. At every node, the heights of the two subtrees differ by at most 1. Any such tree is accepted.
// 3. `nums` has 1 to 200,000 distinct values between -100,000 and 100,000, in ascending order.
// 4. Use O(n log n) time or better.
//
// Example: `[1, 2, 3, 4, 5]` can become `[3, 2, 5, 1, nil, 4]` (in level order, with `nil` for a
// missing child).
//
// How it's tested: the order and the balance are checked for slices of up to 40 values. The time
// for 128,000 values is compared with the time for a short slice.

package bst

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

func sortedArrayToBST(nums []int) *TreeNode {
	panic("step 1: make the middle value the root")
}
