from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any


@dataclass(eq=False)
class Leaf:
    """Has one value per key. The keys are in ascending order."""

    keys: list[int]
    values: list[Any]
    next: Leaf | None = field(default=None, repr=False)


@dataclass(eq=False)
class Internal:
    """Has one more child than it has keys. The keys are in ascending order."""

    keys: list[int]
    children: list[Leaf | Internal]


class BPlusTree:
    def __init__(self, max_keys: int) -> None:
        self.max_keys = max_keys  # At least 3.
        self.root: Leaf | Internal = Leaf([], [])

    def get(self, key: int) -> Any:
        leaf, _ = self._descend(key)
        i = bisect_left(leaf.keys, key)
        return leaf.values[i] if i < len(leaf.keys) and leaf.keys[i] == key else None

    def scan(self, lo: int, hi: int) -> Iterator[tuple[int, Any]]:
        leaf: Leaf | None = self._descend(lo)[0]
        while leaf is not None:
            for i in range(bisect_left(leaf.keys, lo), len(leaf.keys)):
                if leaf.keys[i] >= hi:
                    return
                yield leaf.keys[i], leaf.values[i]
            leaf = leaf.next

    def insert(self, key: int, value: Any) -> Any:
        leaf, path = self._descend(key)
        i = bisect_left(leaf.keys, key)
        if i < len(leaf.keys) and leaf.keys[i] == key:
            previous = leaf.values[i]
            leaf.values[i] = value
            return previous

        leaf.keys.insert(i, key)
        leaf.values.insert(i, value)

        # A split adds a key to the parent, which may overflow in turn.
        node: Leaf | Internal = leaf
        while len(node.keys) > self.max_keys:
            separator, right = split(node)
            if not path:
                # The tree grows only at the root, which keeps all leaves at the same depth.
                self.root = Internal([separator], [node, right])
                break

            parent, i = path.pop()
            parent.keys.insert(i, separator)
            parent.children.insert(i + 1, right)
            node = parent
        return None

    def _descend(self, key: int) -> tuple[Leaf, list[tuple[Internal, int]]]:
        """Returns the key's leaf, and each node above it with the index of the child taken."""
        node = self.root
        path = []
        while isinstance(node, Internal):
            # A key that equals a separator belongs in the child to its right.
            i = bisect_right(node.keys, key)
            path.append((node, i))
            node = node.children[i]
        return node, path


def split(node: Leaf | Internal) -> tuple[int, Leaf | Internal]:
    """Moves a node's upper half to a new right sibling. Returns the separator and the sibling."""
    middle = len(node.keys) // 2
    separator = node.keys[middle]

    if isinstance(node, Leaf):
        # Copy up: entries are stored only in leaves, so the separator stays in the sibling.
        leaf = Leaf(node.keys[middle:], node.values[middle:], node.next)
        del node.keys[middle:], node.values[middle:]
        node.next = leaf
        return separator, leaf

    # Move up: an internal key only guides the search, so neither half keeps the separator.
    internal = Internal(node.keys[middle + 1 :], node.children[middle + 1 :])
    del node.keys[middle:], node.children[middle + 1 :]
    return separator, internal
