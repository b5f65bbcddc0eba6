from typing import Optional

from practice import ListNode


def reverse(head: Optional[ListNode]) -> Optional[ListNode]:
    result = None
    while head:
        rest = head.next
        head.next = result
        result, head = head, rest
    return result


class Solution:
    def isPalindrome(self, head: Optional[ListNode]) -> bool:
        middle = fast = head
        while middle and fast and fast.next:
            middle, fast = middle.next, fast.next.next
        tail = reverse(middle)
        left, right = head, tail
        while left and right and left.val == right.val:
            left, right = left.next, right.next
        reverse(tail)  # Restore the list.
        return right is None
