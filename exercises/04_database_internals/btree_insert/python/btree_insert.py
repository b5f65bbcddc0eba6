"""B+ tree insertion and range scans

PostgreSQL's default indexes and the tables in InnoDB and SQLite are all B+ trees. Each node fills a
page and holds hundreds of keys, so finding one row in a billion takes only three or four page
reads. All entries are stored in the leaves, which are linked from left to right. Internal nodes
hold only separator keys that guide the search.

Implement `get`, `scan` and `insert`. The tests read and replace `root`, so keep all of your data in
the `Leaf` and `Internal` nodes. You may use the `bisect` module.

1. Child `i` of an internal node holds the keys from `keys[i - 1]` (inclusive) to `keys[i]`
   (exclusive), so a key equal to a separator belongs in the child to its right.
2. A node splits in half when it has more than `max_keys` keys, and only then.
3. Except for the root, every leaf holds at least half of `max_keys` rounded up, and every internal
   node at least half rounded down.
4. In a split, a leaf copies the separator up to its parent, whereas an internal node moves it up.
5. When the root splits, a new root is added above it, so all leaves stay at the same depth.
6. Each leaf's `next` is the leaf on its right, or None in the last leaf.
7. `scan` descends the tree once and then follows `next`.
8. `get` and `insert` use binary search within a node. In a tree with two levels and up to 500 keys
   per node, each may make at most 80 key comparisons, even if a leaf splits.

The docstrings in the code specify the rest.

Example with `max_keys` 3, inserting 1 to 10 in order:

    after 3    [1 2 3]
    after 4    ([1 2] 3 [3 4])                                  leaf split, 3 copied up
    after 10   (([1 2] 3 [3 4] 5 [5 6]) 7 ([7 8] 9 [9 10]))     internal split, 7 moved up

Here `([1 2] 3 [3 4])` is an internal node with the key 3 and two leaves. When the node with the
keys 3, 5, 7, 9 splits, you may move up either the second key or the third.

How it's tested: `get` and `scan` run on ready-made trees first. Then the tests insert ascending,
descending, random and repeated keys for each `max_keys` from 3 to 8, and check every node after
each insert. They also count comparisons and the nodes that you read.
"""

from __future__ import annotations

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
        """Returns the key's value, or None if the key is missing."""
        raise NotImplementedError("step 1: descend to the key's leaf, and search its keys")

    def scan(self, lo: int, hi: int) -> Iterator[tuple[int, Any]]:
        """Yields the (key, value) pairs from `lo` (inclusive) to `hi` (exclusive) in key order.

        Yields nothing if `lo >= hi`. A scan may read one node per level, every leaf that holds an
        entry in the range, and one more leaf.
        """
        raise NotImplementedError("step 2: find the first leaf, and then follow `next`")

    def insert(self, key: int, value: Any) -> Any:
        """Returns the key's previous value, or None if the key was missing.

        Inserting an existing key replaces its value and never causes a split. A value can be
        anything, including None.
        """
        raise NotImplementedError(
            "step 3: insert into the leaf, and split each node that overflows"
        )
