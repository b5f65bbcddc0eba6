// # Path Sum III
//
// A call tree records how much memory each call allocated or freed. Return the number of paths whose
// values add up to `targetSum`.
//
// 1. A path has at least one node and only goes downward. It may start and end at any node, and paths
//    may overlap.
// 2. The tree has 0 to 150,000 nodes, with values between -10^9 and 10^9. `targetSum` is between
//    -1,000 and 1,000.
// 3. Use O(n) time.
//
// Example: `[1, 2, 3, 1]` has three paths that add up to 3: `[1, 2]`, `[2, 1]` and `[3]`. Trees are
// shown in level order, with `nil` for a missing child.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. On trees
// that are up to 128,000 levels deep, the time must grow about linearly. Recursion is fine.

package pathsum

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

func pathSum(root *TreeNode, targetSum int) int {
	panic("step 1: count the prefix sums on the path from the root")
}
