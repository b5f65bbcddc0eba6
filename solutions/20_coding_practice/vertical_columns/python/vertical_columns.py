from collections import defaultdict, deque
from typing import Optional

from practice import TreeNode


class Solution:
    def verticalOrder(self, root: Optional[TreeNode]) -> list[list[int]]:
        columns: dict[int, list[int]] = defaultdict(list)
        queue = deque([(root, 0)])
        while queue:
            node, column = queue.popleft()
            if node:
                columns[column].append(node.val)
                queue.append((node.left, column - 1))
                queue.append((node.right, column + 1))
        return [columns[column] for column in sorted(columns)]
