// # Lowest Common Ancestor of a Binary Tree
//
// When two machines fail together, the first suspect is the lowest switch above both of them: their
// lowest common ancestor (LCA). Return the LCA of the nodes `p` and `q`.
//
// 1. Return the deepest node whose subtree contains both `p` and `q`: the node itself, not its value.
// 2. A node is part of its own subtree, so the result may be `p` or `q`.
// 3. `p` and `q` are two different nodes of the tree. The tree has 2 to 160,000 nodes, with distinct
//    values between -10^9 and 10^9 in no particular order.
// 4. Use O(n) time.
//
// Example: in `[1, 2, 3, 4, 5]`, the LCA of 4 and 5 is 2, the LCA of 4 and 3 is 1, and the LCA of 2
// and 5 is 2. Trees are shown in level order, with `nil` for a missing child. Nodes are shown as their
// values.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. Trees
// that are up to 80,000 levels deep are timed against shallower ones. Recursion is fine.

package ancestor

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

func lowestCommonAncestor(root, p, q *TreeNode) *TreeNode {
	panic("step 1: have each subtree report what it contains")
}
