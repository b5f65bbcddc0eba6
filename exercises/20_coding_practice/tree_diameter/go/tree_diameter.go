// # Diameter of Binary Tree
//
// In a tree-shaped network, the worst latency is between the two nodes that are farthest apart. Return
// the length of the longest path between two nodes.
//
// 1. The path doesn't have to pass through the root.
// 2. Count edges, not nodes: a single node has a diameter of 0.
// 3. Use O(n) time. The tree has 1 to 80,000 nodes, with values between -100 and 100.
//
// Example: `[1, 2, 3, 4, 5]` (in level order, with `nil` for a missing child) has a diameter of 3,
// along the path 4, 2, 1, 3.
//
// How it's tested: examples and random trees are checked against a brute-force solution. The time
// for a tree that is 80,000 levels deep is compared with the time for a shallow one. Recursion is
// fine.

package diameter

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

func diameterOfBinaryTree(root *TreeNode) int {
	panic("step 1: compute each node's height and the path through it")
}
