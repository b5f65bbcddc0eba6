from typing import Optional


class Node:
    def __init__(
        self, x: int, next: Optional["Node"] = None, random: Optional["Node"] = None
    ) -> None:
        self.val, self.next, self.random = x, next, random


class Solution:
    def copyRandomList(self, head: Optional[Node]) -> Optional[Node]:
        copies = {}
        node = head
        while node:
            copies[node] = Node(node.val)
            node = node.next
        for original, copy in copies.items():
            copy.next = copies[original.next] if original.next else None
            copy.random = copies[original.random] if original.random else None
        return copies[head] if head else None
