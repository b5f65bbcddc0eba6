"""Invert Binary Tree

A user interface displays a hierarchy from left to right, but right-to-left languages need the
mirror image. Invert the binary tree and return its root.

1. Swap the left and right subtrees of every node, at every level.
2. The tree has 0 to 100 nodes, with values between -100 and 100. An empty tree is `None`.

Example: `[4, 2, 6, 1, 3, None, 7]` (in level order, with `None` for a missing child) becomes
`[4, 6, 2, 7, None, 3, 1]`.

How it's tested: examples, random trees and a tree that is 100 levels deep are compared with a
mirrored copy.
"""

# ruff: noqa: F403, F405, RUF100
from prelude import *  # LeetCode's usual imports.  # pyright: ignore


class Solution:
    def invertTree(self, root: Optional[TreeNode]) -> Optional[TreeNode]:
        raise NotImplementedError("step 1: swap the subtrees of every node")
