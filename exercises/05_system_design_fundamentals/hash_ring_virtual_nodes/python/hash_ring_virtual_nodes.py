"""Consistent hashing with virtual nodes and replicas

Cache nodes come and go, and some are bigger than others. All of your servers must agree on which
node owns a key, even if they learned about the nodes in a different order. Implement `HashRing`.
Use the `hash_fn` that is passed to it for both points and keys.

1. `add` gives a node `100 * weight` points (virtual nodes) on the ring, numbered from 0.
2. The position of point 5 of node "a" is the hash of the string "a#5".
3. Points are ordered by position and then by node name. Points that collide all stay on the ring.
4. `remove` removes all of a node's points and no others.
5. `owner` returns the node of the first point whose position is greater than or equal to the key's
   hash, wrapping around from the last point to the first.
6. `replicas` returns the first `n` distinct nodes that it encounters as it continues around the
   ring from that same point.
7. Both lookups hash only the key.
8. Both lookups find their first point in O(log n) time, so they must not scan, sort or copy the
   ring. You may use the `bisect` module.

The docstrings in the code specify the rest.

Example, with fewer points: node "a" is at 10 and 30, "b" is at 20 and 90, and "c" is at 60.
Starting from hash 70, a lookup encounters b, a, b, a, c. The key's owner is "b", and its three
replicas are ["b", "a", "c"].

How it's tested: lookups are compared with a linear scan of all points, including with a hash
function that has only 64 possible values. The tests also count how many keys move when a node
joins. On a ring of 10,000 points, a lookup of up to three nodes may compare positions 100 times,
read 2,000 list items and use 10 kB of temporary memory.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable

POINTS_PER_WEIGHT = 100


def stable_hash(text: str) -> int:
    """Unlike the built-in `hash`, this returns the same value in every process."""
    return int.from_bytes(hashlib.sha256(text.encode()).digest()[:8], "big")


class HashRing:
    def __init__(self, hash_fn: Callable[[str], int] = stable_hash) -> None:
        raise NotImplementedError("step 1: start with an empty ring")

    def add(self, node: str, weight: int = 1) -> None:
        """Adds a node, or replaces its weight if it is already on the ring.

        A weight is an integer of at least 0, and a name can be any string, even an empty one.
        """
        raise NotImplementedError("step 2: add the node's points to the ring")

    def remove(self, node: str) -> None:
        """Does nothing if the node is unknown."""
        raise NotImplementedError("step 3: remove the node's points")

    def owner(self, key: str) -> str | None:
        """Returns None if the ring has no points."""
        raise NotImplementedError("step 4: find the next point on the ring")

    def replicas(self, key: str, n: int) -> list[str]:
        """Returns `n` nodes in the order encountered, or all if there are fewer. `n` may be 0."""
        raise NotImplementedError("step 5: continue around the ring, at most once")
