from __future__ import annotations

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from itertools import count, islice
from typing import Literal


@dataclass(frozen=True)
class Change:
    """An address was added to the list ("up") or removed from it ("down")."""

    kind: Literal["up", "down"]
    address: str


class ResyncRequired(Exception):
    """The caller has to start over with `lookup`."""


@dataclass
class Lease:
    service: str
    address: str
    ttl: float
    expires_at: float


class Registry:
    def __init__(self, history: int, clock: Callable[[], float]) -> None:
        self.clock = clock
        self.leases: dict[int, Lease] = {}
        self.lease_ids = count(1)
        self.index = 0
        # The most recent changes, each with its service. The last one is change number `index`.
        self.log: deque[tuple[str, Change]] = deque(maxlen=history)

    def register(self, service: str, address: str, ttl: float) -> int:
        self._expire()

        old_id = self._find_lease(service, address)
        if old_id is None:
            self._record(service, Change("up", address))
        else:
            # A restart doesn't change the list. The old ID becomes invalid, so a late call from
            # the old process can't affect the new one.
            del self.leases[old_id]

        lease_id = next(self.lease_ids)
        self.leases[lease_id] = Lease(service, address, ttl, self.clock() + ttl)
        return lease_id

    def lookup(self, service: str) -> tuple[list[str], int]:
        self._expire()
        addresses = [lease.address for lease in self.leases.values() if lease.service == service]
        return sorted(addresses), self.index

    def heartbeat(self, lease_id: int) -> bool:
        self._expire()
        lease = self.leases.get(lease_id)
        if lease is None:
            return False

        lease.expires_at = self.clock() + lease.ttl
        return True

    def deregister(self, lease_id: int) -> bool:
        self._expire()
        if lease_id not in self.leases:
            return False

        self._remove(lease_id)
        return True

    def changes_since(self, service: str, index: int) -> tuple[list[Change], int]:
        self._expire()

        # If the log doesn't reach back to `index`, a partial result would leave the caller's list
        # wrong without any sign of it.
        discarded = self.index - len(self.log)
        if not discarded <= index <= self.index:
            raise ResyncRequired

        missed = islice(self.log, index - discarded, None)
        return [change for owner, change in missed if owner == service], self.index

    def _find_lease(self, service: str, address: str) -> int | None:
        for lease_id, lease in self.leases.items():
            if (lease.service, lease.address) == (service, address):
                return lease_id
        return None

    def _expire(self) -> None:
        """Removes expired leases. Every public method calls this first, so no timer is needed."""
        now = self.clock()
        expired = [key for key, lease in self.leases.items() if lease.expires_at <= now]

        # Log the expirations in the order they happened, however late they are noticed.
        for lease_id in sorted(expired, key=lambda key: (self.leases[key].expires_at, key)):
            self._remove(lease_id)

    def _remove(self, lease_id: int) -> None:
        lease = self.leases.pop(lease_id)
        self._record(lease.service, Change("down", lease.address))

    def _record(self, service: str, change: Change) -> None:
        self.index += 1
        self.log.append((service, change))
