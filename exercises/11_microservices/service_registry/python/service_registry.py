"""A service registry with leases and watches

Instances start and stop all the time, and hundreds of clients cache the list. Write the registry
that tells them what has changed. `clock()` returns the time in seconds, which never decreases.
`ttl` and `history` are at least 1. Times and `ttl` can include fractions of a second.

1. A lease expires `ttl` seconds after the registration or its last heartbeat.
2. Every method treats a lease as expired once the clock reaches that time.
3. An instance is identified by a service name and an address.
4. If a listed instance registers again, it has restarted, so the new lease replaces the old one.
5. Each instance that is added to or removed from the list is one `Change`. A restart isn't one,
   because the list stays the same.
6. The index starts at 0 and counts changes across all services.
7. Leases expire in order of expiration time, with ties broken by the order in which they were
   issued.
8. The registry keeps only the last `history` changes across all services.
9. `changes_since` raises `ResyncRequired` if any change after `index` has been discarded, or if
   `index` is greater than the current one.

The docstrings in the code specify the rest.

Example with a `ttl` of 10: "a" registers for "pay" at second 0, and "b" at second 2. "a" sends a
heartbeat at 8. At 12, `lookup("pay")` returns `(["a"], 3)`, and `changes_since("pay", 2)` returns
`([Change("down", "b")], 3)`.

Before you start: there is no background timer. What does every method have to do first?

How it's tested: the tests run a script for each rule on a fake clock, and compare 300 random
scripts with a model.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal


@dataclass(frozen=True)
class Change:
    """An address was added to the list ("up") or removed from it ("down")."""

    kind: Literal["up", "down"]
    address: str


class ResyncRequired(Exception):
    """The caller has to start over with `lookup`."""


class Registry:
    def __init__(self, history: int, clock: Callable[[], float]) -> None:
        raise NotImplementedError("step 1: store the leases, the index and the recent changes")

    def register(self, service: str, address: str, ttl: float) -> int:
        """Returns a lease ID that this registry has never issued before."""
        raise NotImplementedError("step 2: issue a new lease, replacing any existing one")

    def lookup(self, service: str) -> tuple[list[str], int]:
        """Returns a service's sorted addresses, and the current index.

        For an unknown service, the list is empty.
        """
        raise NotImplementedError("step 3: list the live instances")

    def heartbeat(self, lease_id: int) -> bool:
        """Renews an active lease and returns True.

        For any other ID, returns False and has no effect.
        """
        raise NotImplementedError("step 4: renew an active lease")

    def deregister(self, lease_id: int) -> bool:
        """Ends an active lease, removes its instance and returns True.

        For any other ID, returns False and has no effect.
        """
        raise NotImplementedError("step 5: end an active lease")

    def changes_since(self, service: str, index: int) -> tuple[list[Change], int]:
        """Returns a service's changes after `index`, oldest first, and the current index.

        For an unknown service, the list is empty.
        """
        raise NotImplementedError("step 6: return the changes that the caller has missed")
