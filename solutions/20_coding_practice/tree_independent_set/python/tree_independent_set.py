from typing import Optional

from practice import TreeNode


class Solution:
    def rob(self, root: Optional[TreeNode]) -> int:
        def best(node: Optional[TreeNode]) -> tuple[int, int]:
            """Returns the best totals with and without this node."""
            if node is None:
                return 0, 0
            left, right = best(node.left), best(node.right)
            return node.val + left[1] + right[1], max(left) + max(right)

        return max(best(root))
