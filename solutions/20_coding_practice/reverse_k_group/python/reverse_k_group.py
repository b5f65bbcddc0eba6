from typing import Optional

from practice import ListNode


class Solution:
    def reverseKGroup(self, head: Optional[ListNode], k: int) -> Optional[ListNode]:
        length, node = 0, head
        while node:
            length, node = length + 1, node.next
        dummy = tail = ListNode(0, head)
        for _ in range(length // k):
            first = tail.next
            assert first
            for _ in range(k - 1):  # Move the node after `first` to the front of the group.
                node = first.next
                assert node
                first.next = node.next
                node.next = tail.next
                tail.next = node
            tail = first
        return dummy.next
