"""Vector clocks: before, after or concurrent

Two replicas hold different versions of a shopping cart. If one version was derived from the other,
the older one can be discarded. If the two are concurrent, discarding either one loses a customer's
update. A vector clock on each version tells the two cases apart.

A `VectorClock` has one counter per node. A node that is missing from `counters` counts as 0, and
the dictionary may also contain an explicit 0.

1. `increment` adds 1 to one node's counter.
2. `merge` keeps the larger of the two counters for each node.
3. `receive` is an event on `node`: it merges the message's clock and then increments.
4. Clock `a` is `BEFORE` clock `b` if only `b` is ahead in some counter, `AFTER` if only `a` is,
   `CONCURRENT` if each is, and `EQUAL` if neither is.
5. `maximal` drops every version that is `BEFORE` another one.
6. Among `EQUAL` versions, `maximal` keeps the first.
7. `increment`, `merge` and `receive` change `self` in place.
8. Nothing else changes a clock or a list that you were passed, not even by adding a 0.
9. Two clocks never end up sharing a dictionary.

The docstrings in the code specify the rest.

Example: {"a": 2} is `BEFORE` {"a": 2, "b": 1}, which is `CONCURRENT` with {"a": 3}. Given these
three, `maximal` keeps the last two. Merging those two produces {"a": 3, "b": 1}.

How it's tested: the tests check all pairs of small clocks and random lists of versions. In random
runs with four nodes, `compare` must return `BEFORE` exactly when one event happened before the
other.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import Enum
from typing import TypeVar

T = TypeVar("T")


class Causality(Enum):
    BEFORE = "before"
    AFTER = "after"
    EQUAL = "equal"
    CONCURRENT = "concurrent"


@dataclass
class VectorClock:
    # The number of known events from each node. The tests set and read this field.
    counters: dict[str, int] = field(default_factory=dict)

    def increment(self, node: str) -> None:
        raise NotImplementedError("step 1: add 1 to the node's counter")

    def merge(self, other: VectorClock) -> None:
        raise NotImplementedError("step 2: keep the larger counter for each node")

    def receive(self, node: str, remote: VectorClock) -> None:
        raise NotImplementedError("step 3: merge the message's clock and count the event")

    def compare(self, other: VectorClock) -> Causality:
        """Applies rule 4, with `self` as `a` and `other` as `b`."""
        raise NotImplementedError("step 4: determine which clocks are ahead in some counter")


def maximal(versions: list[tuple[VectorClock, T]]) -> list[tuple[VectorClock, T]]:
    """Takes (clock, value) pairs, and returns the remaining ones in their original order.

    Only the clocks matter: a value can be any object, and values may repeat.
    """
    raise NotImplementedError("step 5: drop the superseded versions")
