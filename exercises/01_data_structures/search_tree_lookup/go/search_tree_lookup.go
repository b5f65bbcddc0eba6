// # Binary search tree lookup and successor
//
// An index constantly answers two queries: "where is this key?" and "which key comes next?" The
// second one lets a client resume a listing after the last key that it saw. Implement both for a
// binary search tree (BST) with distinct keys.
//
// 1. `Search` returns the node with the given key, or nil if there isn't one.
// 2. `Successor` returns the node with the smallest key that is larger than `p.Val`, or nil if
//    there isn't one.
// 3. Return the tree's own nodes rather than copies.
// 4. Don't modify the tree.
// 5. Each call takes O(h) time for a tree of height h.
//
// Example: the successor of 20 is 30, the successor of 30 is 40, and 60 has none. A search for 35
// returns nil.
//
// ```text
//       40
//      /  \
//    20    60
//   /  \
// 10    30
// ```
//
// How it's tested: random trees are queried for every key and every gap between keys. So is a
// balanced tree of 200,000 keys, which takes too long if each call traverses it.

package bst

// A TreeNode holds the key Val. Smaller keys are in its left subtree, and larger ones in its right.
type TreeNode struct {
	Val         int
	Left, Right *TreeNode
}

// Search looks up a key. The root of an empty tree is nil.
func Search(root *TreeNode, key int) *TreeNode {
	panic("step 1: descend toward the key")
}

// Successor returns the next node after p, which is a node of the tree.
func Successor(root, p *TreeNode) *TreeNode {
	panic("step 2: remember the best candidate as you descend")
}
