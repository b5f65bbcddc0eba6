from typing import Optional

from practice import ListNode


class Solution:
    def reverseList(self, head: Optional[ListNode]) -> Optional[ListNode]:
        result = None
        while head:
            rest = head.next
            head.next = result
            result = head
            head = rest
        return result
