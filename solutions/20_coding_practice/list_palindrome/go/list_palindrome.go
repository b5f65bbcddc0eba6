package palindrome

func isPalindrome(head *ListNode) bool {
	middle := head
	for fast := head; fast != nil && fast.Next != nil; fast = fast.Next.Next {
		middle = middle.Next
	}
	tail := reverse(middle)
	// The first half still links to the middle, so reversing again restores the list.
	defer reverse(tail)
	for front, back := head, tail; back != nil; front, back = front.Next, back.Next {
		if front.Val != back.Val {
			return false
		}
	}
	return true
}

func reverse(head *ListNode) (reversed *ListNode) {
	for head != nil {
		rest := head.Next
		head.Next = reversed
		reversed, head = head, rest
	}
	return reversed
}
