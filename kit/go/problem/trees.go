package problem

import (
	"math/rand/v2"

	"kit/nodes"
)

// TreeNode is the type that the answers use too.
type TreeNode = nodes.TreeNode

// Tree builds a tree from integers in level order, with nil for a missing child.
func Tree(levels ...any) (root *TreeNode) {
	links := []**TreeNode{&root}
	for i, value := range levels {
		if value != nil {
			node := &TreeNode{Val: value.(int)}
			*links[i] = node
			links = append(links, &node.Left, &node.Right)
		}
	}
	return root
}

// RandomTree returns a tree of random shape whose in-order traversal is values. If they are sorted,
// it is a binary search tree.
func RandomTree(rng *rand.Rand, values []int) *TreeNode { return splitTree(values, rng.IntN) }

// BalancedTree is like RandomTree, but the tree has the minimum height.
func BalancedTree(values []int) *TreeNode { return splitTree(values, func(n int) int { return n / 2 }) }

func splitTree(values []int, rootIndex func(n int) int) *TreeNode {
	if len(values) == 0 {
		return nil
	}
	i := rootIndex(len(values))
	return &TreeNode{Val: values[i], Left: splitTree(values[:i], rootIndex), Right: splitTree(values[i+1:], rootIndex)}
}

// PathTree returns a tree with one value on each level, starting at the root. It repeats turns, so
// "L" always goes left, "R" always goes right, and "LR" zigzags.
func PathTree(values []int, turns string) (root *TreeNode) {
	link := &root
	for i, value := range values {
		node := &TreeNode{Val: value}
		*link, link = node, &node.Right
		if turns[i%len(turns)] == 'L' {
			link = &node.Left
		}
	}
	return root
}

// TreeNodes returns the nodes in the order of an in-order traversal. The tree must not have a cycle.
func TreeNodes(root *TreeNode) (all []*TreeNode) {
	var stack []*TreeNode
	for node := root; node != nil || len(stack) > 0; node = node.Right {
		for ; node != nil; node = node.Left {
			stack = append(stack, node)
		}
		node, stack = stack[len(stack)-1], stack[:len(stack)-1]
		all = append(all, node)
	}
	return all
}

// TreeValues returns the values of TreeNodes.
func TreeValues(root *TreeNode) []int {
	all := TreeNodes(root)
	return Slice(len(all), func(i int) int { return all[i].Val })
}

// Height returns the number of nodes on the longest path down from root.
func Height(root *TreeNode) int {
	if root == nil {
		return 0
	}
	return 1 + max(Height(root.Left), Height(root.Right))
}

// SameTree reports whether two trees have the same shape and values.
func SameTree(a, b *TreeNode) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Val == b.Val && SameTree(a.Left, b.Left) && SameTree(a.Right, b.Right)
}

// cloneTree doesn't recurse, because a deep stack would slow down every garbage collection.
func cloneTree(root *TreeNode) *TreeNode {
	for links := []**TreeNode{&root}; len(links) > 0; {
		link := links[len(links)-1]
		links = links[:len(links)-1]
		if *link != nil {
			node := **link
			*link = &node
			links = append(links, &node.Left, &node.Right)
		}
	}
	return root
}

// countNodes returns the number of distinct nodes, and whether any is reached twice.
func countNodes(root *TreeNode) (count int, repeats bool) {
	seen := map[*TreeNode]bool{}
	for stack := []*TreeNode{root}; len(stack) > 0; {
		node := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		if seen[node] {
			repeats = true
		} else if node != nil {
			seen[node] = true
			stack = append(stack, node.Left, node.Right)
		}
	}
	return len(seen), repeats
}
