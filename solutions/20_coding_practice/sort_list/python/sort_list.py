from typing import Optional

from practice import ListNode


class Solution:
    def sortList(self, head: Optional[ListNode]) -> Optional[ListNode]:
        if not head or not head.next:
            return head
        middle, fast = head, head.next.next
        while fast and fast.next and middle.next:
            middle, fast = middle.next, fast.next.next
        second, middle.next = middle.next, None

        left, right = self.sortList(head), self.sortList(second)
        dummy = tail = ListNode()
        while left and right:
            if left.val <= right.val:
                tail.next, left = left, left.next
            else:
                tail.next, right = right, right.next
            tail = tail.next
        tail.next = left or right
        return dummy.next
