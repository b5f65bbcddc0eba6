// # Remove Nth Node From End of List
//
// An editor keeps its undo history in a singly linked list, oldest entry first. Remove the `n`th node
// from the end, and return the head of the list.
//
// 1. `n` is between 1, which means the last node, and the length of the list, which means the head.
// 2. Keep all other nodes in the same order. If none is left, return `nil`.
// 3. The list has 1 to 150,000 nodes, with values between 0 and 100 that may repeat.
// 4. Use linear time. Aim for O(1) extra space and a single pass.
//
// Example: with `n = 3`, the list `8 -> 6 -> 4 -> 2` becomes `8 -> 4 -> 2`.
//
// How it's tested: the tests try every `n` on short lists. They also measure how the time grows, up to
// 128,000 nodes.

package removal

// provided.go declares this type:
//
//	type ListNode struct {
//		Val  int
//		Next *ListNode
//	}

func removeNthFromEnd(head *ListNode, n int) *ListNode {
	panic("step 1: find the node before the one to remove")
}
