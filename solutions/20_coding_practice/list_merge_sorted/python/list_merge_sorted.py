from typing import Optional

from practice import ListNode


class Solution:
    def mergeTwoLists(
        self, list1: Optional[ListNode], list2: Optional[ListNode]
    ) -> Optional[ListNode]:
        tail = dummy = ListNode()
        while list1 and list2:
            if list1.val <= list2.val:
                node, list1 = list1, list1.next
            else:
                node, list2 = list2, list2.next
            tail.next = node
            tail = node
        tail.next = list1 or list2
        return dummy.next
