from typing import Optional

from practice import TreeNode


class Solution:
    def lowestCommonAncestor(self, root: TreeNode, p: TreeNode, q: TreeNode) -> TreeNode:
        ancestors = []  # Post-order visits the lowest one first.

        def matches(node: Optional[TreeNode]) -> int:
            if node is None:
                return 0
            found = matches(node.left) + matches(node.right) + (node in (p, q))
            if found == 2:
                ancestors.append(node)
            return found

        matches(root)
        return ancestors[0]
