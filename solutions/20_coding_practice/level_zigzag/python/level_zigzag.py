from typing import Optional

from practice import TreeNode


class Solution:
    def zigzagLevelOrder(self, root: Optional[TreeNode]) -> list[list[int]]:
        result: list[list[int]] = []
        level = [root] if root else []
        while level:
            values = [node.val for node in level]
            result.append(values[::-1] if len(result) % 2 else values)
            level = [child for node in level for child in (node.left, node.right) if child]
        return result
