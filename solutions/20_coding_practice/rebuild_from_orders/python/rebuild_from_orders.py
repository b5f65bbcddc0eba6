from typing import Optional

from practice import TreeNode


class Solution:
    def buildTree(self, preorder: list[int], inorder: list[int]) -> Optional[TreeNode]:
        index = {value: i for i, value in enumerate(inorder)}
        roots = iter(preorder)

        def build(start: int, end: int) -> Optional[TreeNode]:
            if start == end:
                return None
            value = next(roots)
            middle = index[value]
            return TreeNode(value, build(start, middle), build(middle + 1, end))

        return build(0, len(inorder))
