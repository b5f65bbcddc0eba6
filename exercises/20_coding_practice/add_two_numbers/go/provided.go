package addition

import kitnodes "kit/nodes"

// ListNode can be printed with fmt.Println.
type ListNode = kitnodes.ListNode

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(l1 *ListNode, l2 *ListNode) *ListNode = addTwoNumbers
