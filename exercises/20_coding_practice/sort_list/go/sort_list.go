// # Sort List
//
// A device driver keeps its pending requests in a singly linked list. Sort the list in ascending
// order, and return its new head.
//
// 1. The list has 0 to 100,000 nodes. The values are between -100,000 and 100,000, and they may
//    repeat.
// 2. Use O(n log n) time, whatever the order of the values.
// 3. Aim for O(log n) extra space by relinking the nodes instead of copying their values to a slice.
//
// Example: `3 -> 1 -> 2` becomes `1 -> 2 -> 3`.
//
// How it's tested: examples and random lists are checked against `slices.Sort`. For shuffled, sorted,
// reversed and repetitive lists, the time for up to 64,000 nodes is compared with the time for a few
// hundred.

package sortlist

// provided.go declares this type:
//
//	type ListNode struct {
//		Val  int
//		Next *ListNode
//	}

func sortList(head *ListNode) *ListNode {
	panic("step 1: split the list, sort the halves and merge them")
}
