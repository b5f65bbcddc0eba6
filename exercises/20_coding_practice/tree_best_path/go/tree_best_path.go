// # Binary Tree Maximum Path Sum
//
// The stops in a delivery network form a tree. Some are profitable and some lose money. Return the
// maximum sum of the values on a path.
//
// 1. A path follows edges and never visits a node twice. It may go up and then down, and it doesn't
//    have to include the root or a leaf.
// 2. A path has at least one node, even if all values are negative.
// 3. The tree has 1 to 80,000 nodes, with values between -1,000 and 1,000.
// 4. Use O(n) time.
//
// Example: `[-9, 1, 2, nil, nil, 5, 4, nil, nil, -3]` returns 11, for the path 5, 2, 4. Trees are
// shown in level order, with `nil` for a missing child.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. The tests
// also measure how the time grows with the depth, up to 80,000 levels. Recursion is fine.

package bestpath

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

func maxPathSum(root *TreeNode) int {
	panic("step 1: return the best downward path, and track the best path overall")
}
