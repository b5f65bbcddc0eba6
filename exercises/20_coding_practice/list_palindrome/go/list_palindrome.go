// # Palindrome Linked List
//
// A singly linked list can only be traversed forward, but a palindrome check needs both ends. Return
// whether the list's values read the same forward and backward.
//
// 1. The list has 1 to 200,000 nodes, with values from 0 to 9.
// 2. Use O(n) time. Aim for O(1) extra space, and to leave the list as you found it.
//
// Example: `1 -> 2 -> 1` and `1 -> 2 -> 2 -> 1` are palindromes, but `1 -> 2` is not.
//
// How it's tested: all short lists are checked against their reverse. On lists of up to 128,000
// nodes, the time must grow about linearly.

package palindrome

// provided.go declares this type:
//
//	type ListNode struct {
//		Val  int
//		Next *ListNode
//	}

func isPalindrome(head *ListNode) bool {
	panic("step 1: reverse the second half and compare")
}
