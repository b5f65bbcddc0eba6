// # Add Two Numbers
//
// A calculator stores integers of any size as linked lists of decimal digits, with the least
// significant digit first. Return the sum of `l1` and `l2` in the same format.
//
// 1. A number has no leading zeros, except that zero itself is the single digit 0.
// 2. The inputs have 1 to 150,000 digits each. Their lengths may differ, and the sum may be longer
//    than both.
// 3. Use O(n) time by adding digit by digit.
//
// Example: 958 is `8 -> 5 -> 9`, and 67 is `7 -> 6`. Their sum, 1025, is `5 -> 2 -> 0 -> 1`.
//
// How it's tested: examples and random numbers are checked against `math/big`. The time to add numbers
// of up to 128,000 digits is compared with the time for short ones.

package addition

// provided.go declares this type:
//
//	type ListNode struct {
//		Val  int
//		Next *ListNode
//	}

func addTwoNumbers(l1 *ListNode, l2 *ListNode) *ListNode {
	panic("step 1: add one pair of digits at a time, with a carry")
}
