package removal

func removeNthFromEnd(head *ListNode, n int) *ListNode {
	// The dummy node is the head's predecessor, so removing the head needs no special case.
	dummy := &ListNode{Next: head}

	lead := dummy
	for range n {
		lead = lead.Next
	}

	// The pointers stay n nodes apart. When lead is the last node, before.Next is the one to remove.
	before := dummy
	for lead.Next != nil {
		lead = lead.Next
		before = before.Next
	}

	before.Next = before.Next.Next
	return dummy.Next
}
