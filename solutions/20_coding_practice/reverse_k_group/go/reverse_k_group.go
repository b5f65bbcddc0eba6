package reverse

func reverseKGroup(head *ListNode, k int) *ListNode {
	length := 0
	for node := head; node != nil; node = node.Next {
		length++
	}

	// tail is the last node before the current group.
	dummy := &ListNode{Next: head}
	tail := dummy
	for range length / k {
		// Move the node after first to the front of the group, until first is the last one.
		first := tail.Next
		for range k - 1 {
			moved := first.Next
			first.Next = moved.Next
			moved.Next = tail.Next
			tail.Next = moved
		}
		tail = first
	}
	return dummy.Next
}
