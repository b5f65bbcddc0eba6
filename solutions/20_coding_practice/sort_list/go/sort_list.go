package sortlist

func sortList(head *ListNode) *ListNode {
	if head == nil || head.Next == nil {
		return head
	}

	// fast starts one node ahead, so that a list of two nodes splits into one and one.
	slow, fast := head, head.Next
	for fast != nil && fast.Next != nil {
		slow, fast = slow.Next, fast.Next.Next
	}
	secondHalf := slow.Next
	slow.Next = nil

	return merge(sortList(head), sortList(secondHalf))
}

// merge relinks two sorted lists into one.
func merge(left, right *ListNode) *ListNode {
	dummy := &ListNode{}
	tail := dummy
	for left != nil && right != nil {
		if left.Val <= right.Val {
			tail.Next, left = left, left.Next
		} else {
			tail.Next, right = right, right.Next
		}
		tail = tail.Next
	}

	// One list has run out, and the rest of the other is already sorted.
	if left != nil {
		tail.Next = left
	} else {
		tail.Next = right
	}
	return dummy.Next
}
