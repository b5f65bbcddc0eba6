// # Binary Tree Zigzag Level Order Traversal
//
// A plotter draws a tree one level at a time, and starts each level on the side where the previous one
// ended. Return the values in that order, as one slice per level.
//
// 1. Read the root's level from left to right, the next level from right to left, and keep
//    alternating. Missing nodes leave no gaps.
// 2. The tree has 0 to 300,000 nodes, with values between -100 and 100. An empty tree has no levels.
// 3. Use O(n) time.
//
// Example: `[1, 2, 3, 4, 5, nil, 6]` returns `[[1], [3, 2], [4, 5, 6]]`. Trees are shown in level
// order, with `nil` for a missing child.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. A very
// deep tree and a very wide one are timed against smaller trees of the same shape. Recursion is
// fine.

package zigzag

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

func zigzagLevelOrder(root *TreeNode) [][]int {
	panic("step 1: traverse level by level, and reverse every other level")
}
