from typing import Optional

from practice import TreeNode


class Solution:
    def maxPathSum(self, root: Optional[TreeNode]) -> int:
        best = root.val if root else 0

        def downward(node: Optional[TreeNode]) -> int:
            """Returns the best sum going down from this node, or 0 if it isn't worth it."""
            nonlocal best
            if node is None:
                return 0
            left, right = downward(node.left), downward(node.right)
            best = max(best, left + node.val + right)
            return max(0, node.val + max(left, right))

        downward(root)
        return best
