package randomlist

func copyRandomList(head *Node) *Node {
	// Random may point ahead, so all the copies have to exist before any pointer is set.
	copies := map[*Node]*Node{}
	for node := head; node != nil; node = node.Next {
		copies[node] = &Node{Val: node.Val}
	}

	// A missing key returns the zero value, so nil translates to nil.
	for node := head; node != nil; node = node.Next {
		copies[node].Next = copies[node.Next]
		copies[node].Random = copies[node.Random]
	}
	return copies[head]
}
