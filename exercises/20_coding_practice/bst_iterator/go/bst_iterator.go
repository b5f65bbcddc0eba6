// # Binary Search Tree Iterator
//
// A client pages through the keys of a large binary search tree (BST) and may stop at any time.
// Implement `BSTIterator`, which returns the keys in ascending order.
//
// 1. `Next` returns the next key, starting with the smallest. It is only called if a key is left.
// 2. `HasNext` returns whether a key is left, without advancing the iterator.
// 3. Both take amortized O(1) time. Use O(h) space for a tree of height h, so don't collect all the
//    keys in advance.
// 4. The tree has 1 to 80,000 nodes, with distinct keys from 0 to 10^6.
//
// Example: for `[5, 3, 8, 1, 4]`, `Next` returns 1, 3, 4, 5 and 8, and then `HasNext` returns `false`.
// Trees are shown in level order, with `nil` for a missing child.
//
// How it's tested: sequences of calls are compared with a model. To return the first 10 keys of a
// balanced tree of 80,000 nodes, you may allocate 128 KiB. The time per call in a tree that is
// 64,000 levels deep is compared with that in a shallow one.

package iterator

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

type BSTIterator struct {
	// Add your fields here.
}

func Constructor(root *TreeNode) BSTIterator {
	panic("step 1: store the path to the smallest key")
}

func (it *BSTIterator) Next() int {
	panic("step 2: return a key and prepare for its successor")
}

func (it *BSTIterator) HasNext() bool {
	panic("step 3: report whether a key is left")
}
