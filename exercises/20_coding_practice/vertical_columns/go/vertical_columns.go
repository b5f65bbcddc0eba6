// # Binary Tree Vertical Order Traversal
//
// A tree is drawn on graph paper, and a report lists its values column by column. Return one slice per
// column, from left to right.
//
// 1. A left child is one column to the left of its parent, and a right child is one to the right.
// 2. Within a column, list the values from top to bottom.
// 3. Nodes in the same column and level appear in their order within that level, so a node in a left
//    subtree comes before one in the right subtree. Values don't affect the order.
// 4. The tree has 0 to 100,000 nodes, with values between -100 and 100. An empty tree has no columns.
// 5. Use O(n log n) time or better.
//
// Example: `[1, 2, 3, nil, 9, 4]` returns `[[2], [1, 9, 4], [3]]`. Trees are shown in level order,
// with `nil` for a missing child.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. The tests
// also measure how the time grows with the number of columns. Recursion is fine.

package vertical

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

func verticalOrder(root *TreeNode) [][]int {
	panic("step 1: visit the nodes level by level, and group them by column")
}
