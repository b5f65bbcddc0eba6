// # Linked List Cycle
//
// One redirect leads to another, which leads to another. Does the sequence ever end? Return whether
// the linked list has a cycle, so that following `Next` never reaches `nil`.
//
// 1. The cycle doesn't have to include the head, and a node may link to itself.
// 2. The list has 0 to 200,000 nodes. Values are between -100,000 and 100,000, and they may repeat.
// 3. Use O(n) time. Aim for O(1) space, without modifying the list.
//
// Example: if the last node of `3 -> 5 -> 8` links back to the 5, the result is `true`. The tests show
// this list as `[3 -> 5 -> 8 -> back to index 1]`.
//
// How it's tested: the tests cover every shape of up to 12 nodes. Lists of up to 128,000 nodes,
// with and without a cycle, are timed against short ones.

package cycle

// provided.go declares this type:
//
//	type ListNode struct {
//		Val  int
//		Next *ListNode
//	}

func hasCycle(head *ListNode) bool {
	panic("step 1: advance a slow and a fast pointer")
}
