// # Minimum Height Trees
//
// The switches of a network form a tree. A broadcast should start at a switch from which it reaches
// all the others in as few hops as possible. Return all such switches, in any order.
//
// 1. The nodes are numbered from 0 to `n - 1`, and the `n - 1` undirected `edges` connect them without
//    a cycle. `n` is between 1 and 150,000.
// 2. If you choose a node as the root, the tree's height is the distance to the node that is farthest
//    from it. Return every root that results in the minimum height.
// 3. Use O(n) time.
//
// Example: for `n = 5` and `[[0, 3], [3, 1], [1, 4], [2, 3]]`, the result is `[1, 3]`. These roots
// result in a height of 2, and all others in a height of 3.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. A long
// path, and a tree in which one node has all the others as neighbors, are timed against small trees
// of the same shape. Recursion is fine.

package center

func findMinHeightTrees(n int, edges [][]int) []int {
	panic("step 1: remove the leaves layer by layer")
}
