from typing import Optional

from practice import TreeNode


class Solution:
    def distanceK(self, root: TreeNode, target: TreeNode, k: int) -> list[int]:
        result = []

        def collect(node: Optional[TreeNode], distance: int) -> None:
            if node and distance == k:
                result.append(node.val)
            elif node and distance < k:
                collect(node.left, distance + 1)
                collect(node.right, distance + 1)

        def search(node: Optional[TreeNode]) -> Optional[int]:
            """Returns the distance to the target, if it is in this subtree."""
            if node is None:
                return None
            if node is target:
                collect(node, 0)
                return 0
            for child, other in (node.left, node.right), (node.right, node.left):
                below = search(child)
                if below is not None:
                    if below + 1 == k:
                        result.append(node.val)
                    collect(other, below + 2)
                    return below + 1
            return None

        search(root)
        return result
