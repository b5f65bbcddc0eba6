// # Reverse Nodes in k-Group
//
// A device sends its samples in blocks of `k`, and each block arrives in reverse order. The samples
// are stored in a singly linked list. Correct the order, and return the new head.
//
// 1. Divide the list into consecutive groups of `k` nodes, starting at the head, and reverse each
//    group. The groups themselves stay in order.
// 2. If the last group has fewer than `k` nodes, leave it as it is.
// 3. Relink the existing nodes instead of changing their values or creating new ones.
// 4. The list has n nodes, with `1 <= k <= n <= 150,000` and values between 0 and 1,000.
// 5. Use O(n) time. Aim for O(1) extra space.
//
// Example: with `k = 3`, `1 -> 2 -> 3 -> 4 -> 5 -> 6 -> 7 -> 8` becomes
// `3 -> 2 -> 1 -> 6 -> 5 -> 4 -> 7 -> 8`.
//
// How it's tested: the tests try every `k` on short lists. They measure how the time grows with the
// list, both for small groups and for large ones.

package reverse

// provided.go declares this type:
//
//	type ListNode struct {
//		Val  int
//		Next *ListNode
//	}

func reverseKGroup(head *ListNode, k int) *ListNode {
	panic("step 1: reverse one complete group at a time, and connect the groups")
}
