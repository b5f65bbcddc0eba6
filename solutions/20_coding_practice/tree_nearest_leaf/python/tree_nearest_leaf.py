from collections import deque
from typing import Optional

from practice import TreeNode


class Solution:
    def minDepth(self, root: Optional[TreeNode]) -> int:
        queue = deque([(root, 1)] if root else [])
        while queue:
            node, depth = queue.popleft()
            if not node.left and not node.right:
                return depth
            for child in (node.left, node.right):
                if child:
                    queue.append((child, depth + 1))
        return 0
