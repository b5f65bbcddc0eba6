// # Merge Two Sorted Lists
//
// Two timers keep their pending tasks in sorted linked lists. When one timer shuts down, its tasks
// move to the other. Merge the lists and return the head of the result.
//
// 1. The result has all the values of both lists in ascending order, including duplicates.
// 2. Each list has 0 to 75,000 nodes, with values between -100 and 100. An empty list is `nil`.
// 3. Use O(n) time. Aim for O(1) extra space by relinking the existing nodes.
//
// Example: `1 -> 4 -> 6` and `2 -> 4` become `1 -> 2 -> 4 -> 4 -> 6`.
//
// How it's tested: examples and random lists are checked by sorting. The time to merge up to
// 128,000 nodes is compared with the time for short lists.

package merge

// provided.go declares this type:
//
//	type ListNode struct {
//		Val  int
//		Next *ListNode
//	}

func mergeTwoLists(list1 *ListNode, list2 *ListNode) *ListNode {
	panic("step 1: append the smaller head to the result")
}
