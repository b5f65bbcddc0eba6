"""Client-side discovery and load balancing

The registry lists ten instances. One is slow, and another returns nothing but errors while it keeps
sending heartbeats. Write the client-side load balancer that chooses among them. Callers use it as a
context manager, and their `with` blocks can overlap, as they do in asyncio tasks on one thread:

    with resolver.pick() as address:
        await send(address, request)

`clock()` returns the time in seconds, which never decreases. Use `rng` for all random choices.

1. `on_update` ignores an empty list, and any list whose index is not greater than that of the last
   accepted list.
2. An address that stays in the list keeps all of its state.
3. An address that is removed is forgotten, so its earlier calls have no effect on it even if it is
   added again.
4. An instance's fifth consecutive failure ejects it from that moment.
5. An instance is ejected for 30 seconds the first time, then for 60, 90 and so on, with no upper
   limit.
6. Successes and failures of calls that end during the ejection are ignored.
7. When the ejection ends, the instance returns with a failure count of zero.
8. `pick` selects two different candidates at random and yields the one with fewer in-flight calls
   (the power of two choices).
9. The candidates are the instances that are not ejected.
10. If more than half are ejected, the balancer is in panic mode, and all instances are candidates.

The docstrings in the code specify the rest.

Example: the instances are "a" and "b", and "a" fails five times at second 0. Until just before
second 30, every pick yields "b". If "b" is also ejected, both are picked again.

How it's tested: each scenario runs on a fake clock. To find out which instances you use and how
often, the tests make hundreds of picks and cancel them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from random import Random


class NoInstances(Exception):
    """The resolver hasn't received a list of addresses yet."""


class Resolver:
    def __init__(self, clock: Callable[[], float], rng: Random) -> None:
        raise NotImplementedError("step 1: store the index and the state of each instance")

    def on_update(self, index: int, addresses: list[str]) -> None:
        """Replaces the list of addresses, which never contains duplicates. Indexes start at 0."""
        raise NotImplementedError("step 2: accept a newer list, keeping the existing state")

    @contextmanager
    def pick(self) -> Iterator[str]:
        """Yields the address for one call, which is in flight until its block ends.

        Ties must not favor any position in the list. If there is only one candidate, use it. If
        there is no list yet, the `with` statement raises `NoInstances`.

        The call is a success if the block ends normally, and a failure if the block raises an
        `Exception`. Any other `BaseException`, such as `asyncio.CancelledError`, is neither. The
        exception always propagates to the caller.
        """
        raise NotImplementedError("step 3: choose an address, yield it, and record the outcome")
