from typing import Optional

from practice import TreeNode


def are_mirrors(a: Optional[TreeNode], b: Optional[TreeNode]) -> bool:
    if a is None or b is None:
        return a is b
    return a.val == b.val and are_mirrors(a.left, b.right) and are_mirrors(a.right, b.left)


class Solution:
    def isSymmetric(self, root: Optional[TreeNode]) -> bool:
        return root is None or are_mirrors(root.left, root.right)
