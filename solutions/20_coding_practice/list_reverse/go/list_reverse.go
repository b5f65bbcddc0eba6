package reverse

func reverseList(head *ListNode) *ListNode {
	var reversed *ListNode
	for head != nil {
		rest := head.Next
		head.Next = reversed
		reversed, head = head, rest
	}
	return reversed
}
