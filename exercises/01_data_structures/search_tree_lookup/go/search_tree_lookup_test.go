package bst_test

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"testing"

	. "exercises/01_data_structures/search_tree_lookup/go"
	"kit/check"
)

func TestSearchFindsKeysAndGaps(t *testing.T) {
	queryAll(t, "Search", 40, 20, 60, 10, 30)
	what := "Search for 0 in an empty tree"
	defer check.ReportPanic(t, what)
	expectNode(t, what, Search(nil, 0), nil)
}

func TestSuccessorFindsTheNextKey(t *testing.T) {
	queryAll(t, "Successor", 40, 20, 60, 10, 30)
}

func TestRandomTrees(t *testing.T) {
	pool := []int{0, 10, 20, -10, 30, 31, 40, -20, 50, 60, 70, math.MaxInt, math.MinInt}
	for rng, size := range check.Cases(200, len(pool)+1) {
		keys := slices.Clone(pool[:min(size, len(pool))])
		rng.Shuffle(len(keys), reflect.Swapper(keys))
		queryAll(t, "Search", keys...)
		queryAll(t, "Successor", keys...)
	}
}

func link(nodes []TreeNode) *TreeNode {
	if len(nodes) == 0 {
		return nil
	}
	mid := len(nodes) / 2
	nodes[mid].Left, nodes[mid].Right = link(nodes[:mid]), link(nodes[mid+1:])
	return &nodes[mid]
}

func TestEachCallFollowsOnePath(t *testing.T) {
	nodes := make([]TreeNode, 200_000)
	for i := range nodes {
		nodes[i].Val = 2 * i
	}
	root := link(nodes)
	const tree = " in a balanced tree of 200,000 even keys"
	for i := range len(nodes) - 1 {
		expectNode(t, "Search for an even key"+tree, Search(root, 2*i), &nodes[i])
		expectNode(t, "Search for an odd key"+tree, Search(root, 2*i+1), nil)
		expectNode(t, "Successor"+tree, Successor(root, &nodes[i]), &nodes[i+1])
	}
}

func build(keys []int) (root *TreeNode, nodes map[int]*TreeNode) {
	nodes = map[int]*TreeNode{}
	for _, key := range keys {
		link := &root
		for *link != nil {
			if key < (*link).Val {
				link = &(*link).Left
			} else {
				link = &(*link).Right
			}
		}
		*link = &TreeNode{Val: key}
		nodes[key] = *link
	}
	return root, nodes
}

func describe(node *TreeNode) string {
	if node == nil {
		return "nil"
	}
	return fmt.Sprint("node ", node.Val)
}

func expectNode(t *testing.T, what string, actual, expected *TreeNode) {
	if actual == expected {
		return
	}
	shown := describe(actual)
	if shown == describe(expected) {
		shown = "a copy of " + shown
	}
	check.Fail(t, what, describe(expected), shown)
}

// queryAll calls one of the two functions for every key of a tree.
func queryAll(t *testing.T, function string, keys ...int) {
	var what string
	root, nodes := build(keys)
	original, _ := build(keys)
	tree, sorted := "in the tree built by inserting "+check.Show(keys), slices.Sorted(slices.Values(keys))
	for i, key := range sorted {
		if function == "Search" {
			for _, key := range []int{key, key - 5, key + 5} {
				what = fmt.Sprintf("Search for %d %s", key, tree)
				defer check.ReportPanic(t, what)
				expectNode(t, what, Search(root, key), nodes[key])
			}
		} else {
			var next *TreeNode
			if i+1 < len(sorted) {
				next = nodes[sorted[i+1]]
			}
			what = fmt.Sprintf("Successor of %d %s", key, tree)
			defer check.ReportPanic(t, what)
			expectNode(t, what, Successor(root, nodes[key]), next)
		}
		check.Equal(t, "the tree after "+what, root, original)
	}
}
