// # Reverse Linked List
//
// An inbox collects messages in a singly linked list, newest first. Reverse the list so that the
// oldest message comes first, and return its new head.
//
// 1. An empty list (`nil`) stays empty.
// 2. The list has up to 150,000 nodes, with values between -5,000 and 5,000.
// 3. Use O(n) time. Aim for O(1) extra space by relinking the existing nodes.
//
// Example: `1 -> 2 -> 3` becomes `3 -> 2 -> 1`.
//
// How it's tested: the tests cover examples and random lists. A list of up to 128,000 nodes is
// timed against short ones.

package reverse

// provided.go declares this type:
//
//	type ListNode struct {
//		Val  int
//		Next *ListNode
//	}

func reverseList(head *ListNode) *ListNode {
	panic("step 1: move each node to the front of the result")
}
