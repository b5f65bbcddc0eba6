// # Range Sum of BST
//
// A query for IDs 100 to 109 shouldn't have to read the whole index. Return the sum of the values from
// `low` to `high` in a binary search tree (BST).
//
// 1. Both bounds are inclusive, and they don't have to be in the tree. If no value is in range, return
//    0.
// 2. The tree has 1 to 100,000 distinct values. Values and bounds are between 1 and 100,000, and
//    `low <= high`.
// 3. Don't visit subtrees that can't contain values in the range. A narrow range in a balanced tree
//    then takes O(log n) time.
//
// Example: in `[4, 2, 6, 1, 3, nil, 7]` (in level order, with `nil` for a missing child), the sum from
// 3 to 6 is 3 + 4 + 6 = 13.
//
// How it's tested: examples and random trees are checked by filtering all values. The time to sum a
// few values in a balanced tree of 100,000 nodes is compared with the time in a small tree.

package rangesum

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

func rangeSumBST(root *TreeNode, low int, high int) int {
	panic("step 1: skip the subtrees that are out of range")
}
