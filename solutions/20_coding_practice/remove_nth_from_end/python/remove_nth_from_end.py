from typing import Optional

from practice import ListNode


class Solution:
    def removeNthFromEnd(self, head: Optional[ListNode], n: int) -> Optional[ListNode]:
        dummy = before = ListNode(0, head)
        lead = head
        while lead:
            lead = lead.next
            if n > 0:
                n -= 1  # `before` waits until `lead` is n nodes ahead.
            elif before.next:
                before = before.next
        if before.next:
            before.next = before.next.next
        return dummy.next
