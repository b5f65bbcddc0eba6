// Package nodes has the linked lists and binary trees of the coding problems. You can print them
// with fmt.Println, even if they are large or have a cycle.
package nodes

import (
	"slices"
	"strconv"
	"strings"
)

// maxShown is the number of nodes after which String leaves out the rest.
const maxShown = 25

// A ListNode is a node of a singly linked list. The empty list is nil.
type ListNode struct {
	Val  int
	Next *ListNode
}

// A TreeNode is a node of a binary tree. The empty tree is nil.
type TreeNode struct {
	Val   int
	Left  *TreeNode
	Right *TreeNode
}

// String returns the list's values, as in [1 -> 2 -> 3] or [1 -> 2 -> back to index 0].
func (n *ListNode) String() string {
	seen, parts := make([]*ListNode, 0, maxShown), make([]string, 0, maxShown+1)
	for ; n != nil; n = n.Next {
		if i := slices.Index(seen, n); i >= 0 {
			parts = append(parts, "back to index "+strconv.Itoa(i))
			break
		}
		if len(seen) == maxShown {
			parts = append(parts, "...")
			break
		}
		seen, parts = append(seen, n), append(parts, strconv.Itoa(n.Val))
	}
	return "[" + strings.Join(parts, " -> ") + "]"
}

// String returns the tree's values in level order, with nil for a missing child, as in [1, nil, 2].
func (n *TreeNode) String() string {
	const slots = 2*maxShown + 1
	seen, parts := make([]*TreeNode, 0, maxShown), make([]string, 0, slots)
	for queue := append(make([]*TreeNode, 0, slots), n); len(queue) > 0; queue = queue[1:] {
		switch node := queue[0]; {
		case node == nil:
			parts = append(parts, "nil")
		case slices.Contains(seen, node):
			parts = append(parts, "node "+strconv.Itoa(node.Val)+" again")
		case len(seen) == maxShown:
			return "[" + strings.Join(parts, ", ") + ", ...]"
		default:
			seen, parts = append(seen, node), append(parts, strconv.Itoa(node.Val))
			queue = append(queue, node.Left, node.Right)
		}
	}
	for len(parts) > 0 && parts[len(parts)-1] == "nil" {
		parts = parts[:len(parts)-1]
	}
	return "[" + strings.Join(parts, ", ") + "]"
}
