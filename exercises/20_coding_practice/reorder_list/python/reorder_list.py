"""Reorder List

A tournament stores its players in a singly linked list, from the strongest to the weakest. Reorder
the list in place so that opponents are next to each other. Don't return anything.

1. The new order is the first node, the last node, the second node, the second to last node, and so
   on, until every node has been used once.
2. Relink the existing nodes instead of changing their values or creating new ones.
3. The list has 1 to 160,000 nodes, with values between 1 and 1,000 that may repeat.
4. Use O(n) time. Aim for O(1) extra space.

Example: `1 -> 2 -> 3 -> 4 -> 5` becomes `1 -> 5 -> 2 -> 4 -> 3`. The tests show it as
`[1, 5, 2, 4, 3]`.

How it's tested: the tests read the list from `head` after the call, for examples and random lists.
They also compare the times for a short list and a long one.
"""

# ruff: noqa: F403, F405, RUF100
from prelude import *  # LeetCode's usual imports.  # pyright: ignore


class Solution:
    def reorderList(self, head: Optional[ListNode]) -> None:
        raise NotImplementedError(
            "step 1: split the list, reverse the second half and merge the halves"
        )
