package problem

import "kit/nodes"

// ListNode is the type that the answers use too.
type ListNode = nodes.ListNode

// List returns a linked list of the values.
func List(values ...int) *ListNode { return CyclicList(values, -1) }

// CyclicList returns a list whose last node links back to the node at index cycle, unless that is -1.
func CyclicList(values []int, cycle int) *ListNode {
	all := make([]ListNode, len(values))
	var next *ListNode
	if cycle >= 0 {
		next = &all[cycle]
	}
	for i := len(all) - 1; i >= 0; i-- {
		all[i] = ListNode{Val: values[i], Next: next}
		next = &all[i]
	}
	return next
}

// ListNodes returns each node once, even if the list has a cycle.
func ListNodes(head *ListNode) []*ListNode {
	all, _ := walkList(head)
	return all
}

// ListValues returns the values of ListNodes.
func ListValues(head *ListNode) []int {
	all := ListNodes(head)
	return Slice(len(all), func(i int) int { return all[i].Val })
}

// walkList returns the nodes and the index that the last one links to, or -1. It uses Floyd's
// algorithm, because a set of nodes would take longer than most answers do.
func walkList(head *ListNode) (all []*ListNode, cycle int) {
	for node := head; node != nil; node = node.Next {
		all = append(all, node)
		if last := len(all) - 1; last > 0 && all[last/2] == node {
			for distance := last - last/2; all[cycle] != all[cycle+distance]; {
				cycle++
			}
			end := cycle + 1
			for all[end] != all[cycle] {
				end++
			}
			return all[:end], cycle
		}
	}
	return all, -1
}
