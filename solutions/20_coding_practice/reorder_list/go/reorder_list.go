package reorder

func reorderList(head *ListNode) {
	middle := head
	for fast := head; fast.Next != nil && fast.Next.Next != nil; fast = fast.Next.Next {
		middle = middle.Next
	}
	back := reverse(middle.Next)
	middle.Next = nil
	for front := head; back != nil; {
		nextFront, nextBack := front.Next, back.Next
		front.Next, back.Next = back, nextFront
		front, back = nextFront, nextBack
	}
}

func reverse(head *ListNode) *ListNode {
	var reversed *ListNode
	for head != nil {
		rest := head.Next
		head.Next = reversed
		reversed, head = head, rest
	}
	return reversed
}
