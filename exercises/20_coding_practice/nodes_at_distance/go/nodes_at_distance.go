// # All Nodes Distance K in Binary Tree
//
// A failure spreads through a tree-shaped network, both up and down, at one edge per second. Return
// the values of the nodes that it reaches after exactly `k` seconds, in any order.
//
// 1. The failure starts at `target`, which is a node of the tree. For `k = 0`, the result contains
//    only its value.
// 2. A path may go up and then down, but it never uses an edge twice. If no node is `k` edges away,
//    return an empty slice.
// 3. The tree has 1 to 80,000 nodes, with distinct values of at least 0. `k` is between 0 and 80,000.
// 4. Use O(n) time.
//
// Example: in `[1, 2, 3, 4, 5]`, the nodes two edges away from 4 are 1 and 5. Trees are shown in level
// order, with `nil` for a missing child. `target` is shown as its value.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. The time
// for a tree of up to 80,000 levels is compared with the time for a shallow one. Recursion is fine.

package distance

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

func distanceK(root *TreeNode, target *TreeNode, k int) []int {
	panic("step 1: search below the target, and below each of its ancestors")
}
