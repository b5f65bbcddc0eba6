// # Construct Binary Tree from Preorder and Inorder Traversal
//
// A tree was exported twice: as a pre-order traversal and as an in-order traversal. Rebuild the tree
// and return its root.
//
// 1. `preorder` lists a node, its left subtree and then its right subtree. `inorder` lists the left
//    subtree, the node and then the right subtree.
// 2. Both slices describe the same tree. It has 1 to 100,000 nodes, with distinct values between
//    -100,000 and 100,000.
// 3. Use O(n) time. Searching `inorder` for every value is too slow.
//
// Example: `buildTree([1, 2, 4, 3], [2, 4, 1, 3])` returns `[1, 2, 3, nil, 4]`. Trees are shown in
// level order, with `nil` for a missing child.
//
// How it's tested: you rebuild examples and random trees. The time for a tree that is up to 64,000
// levels deep is compared with the time for a shallow one. Recursion is fine.

package rebuild

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

func buildTree(preorder []int, inorder []int) *TreeNode {
	panic("step 1: take the next root from preorder, and split inorder at it")
}
