from typing import Optional

from practice import ListNode


class Solution:
    def reorderList(self, head: Optional[ListNode]) -> None:
        if head is None:
            return
        middle = fast = head
        while middle.next and fast.next and fast.next.next:
            middle, fast = middle.next, fast.next.next
        rest, middle.next = middle.next, None

        back = None  # The second half, reversed.
        while rest:
            node, rest = rest, rest.next
            node.next, back = back, node

        front: Optional[ListNode] = head
        while front and back:
            node, back = back, back.next
            node.next, front.next = front.next, node
            front = node.next
