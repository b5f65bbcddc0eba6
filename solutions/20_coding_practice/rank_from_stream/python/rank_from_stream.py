from typing import Optional


class Node:
    def __init__(self, key: int) -> None:
        self.key = key
        self.at_most = 0  # The number of scores in this node and its left subtree.
        self.left: Optional[Node] = None
        self.right: Optional[Node] = None


class StreamRank:
    def __init__(self) -> None:
        self.root: Optional[Node] = None

    def track(self, x: int) -> None:
        node = self.root = self.root or Node(x)
        while x != node.key:
            if x < node.key:
                node.at_most += 1
                node.left = node.left or Node(x)
                node = node.left
            else:
                node.right = node.right or Node(x)
                node = node.right
        node.at_most += 1

    def getRankOfNumber(self, x: int) -> int:
        rank, node = 0, self.root
        while node:
            if x < node.key:
                node = node.left
            else:
                rank += node.at_most
                node = node.right
        return rank
