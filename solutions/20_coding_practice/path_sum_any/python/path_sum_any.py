from typing import Optional

from practice import TreeNode


class Solution:
    def pathSum(self, root: Optional[TreeNode], targetSum: int) -> int:
        prefixes = {0: 1}  # Counts the prefix sums above the current node.

        def visit(node: Optional[TreeNode], total: int) -> int:
            if node is None:
                return 0
            total += node.val
            paths = prefixes.get(total - targetSum, 0)
            prefixes[total] = prefixes.get(total, 0) + 1
            paths += visit(node.left, total) + visit(node.right, total)
            prefixes[total] -= 1
            return paths

        return visit(root, 0)
