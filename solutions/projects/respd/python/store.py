"""The keys, with their values, deadlines and LRU order."""

from __future__ import annotations

import heapq
import time
from collections import OrderedDict
from typing import NamedTuple

from resp import CommandError


class Change(NamedTuple):
    """A key's new state, which doesn't depend on its old one."""

    key: bytes
    value: bytes | None  # None if the key was deleted.
    deadline: int | None


class Store:
    def __init__(self, limit: int) -> None:
        self._limit = limit  # 0 means no limit.
        self._usage = 0
        # The least recently used key is first.
        self._values: OrderedDict[bytes, bytes] = OrderedDict()
        # All times are Unix times in milliseconds.
        self._deadlines: dict[bytes, int] = {}
        # A min-heap of (deadline, key), which may include deadlines that were replaced.
        self._heap: list[tuple[int, bytes]] = []
        self.now = 0
        self._changes: list[Change] = []

    def __len__(self) -> int:
        return len(self._values)

    def __contains__(self, key: bytes) -> bool:
        return key in self._values

    def get(self, key: bytes) -> bytes | None:
        if key in self._values:
            self._values.move_to_end(key)
        return self._values.get(key)

    def deadline(self, key: bytes) -> int | None:
        return self._deadlines.get(key)

    def put(self, pairs: dict[bytes, bytes], deadline: int | None = None) -> None:
        size = sum(len(key) + len(value) for key, value in pairs.items())
        if self._limit and size > self._limit:
            raise CommandError("OOM the data is larger than MAXMEMORY")
        for key, value in pairs.items():
            self._insert(key, value, deadline)
            self._changes.append(Change(key, value, deadline))
        # The new keys are the most recently used, and they fit, so they aren't evicted.
        self.evict()

    def delete(self, key: bytes) -> bool:
        if key not in self._values:
            return False
        self._remove(key)
        self._changes.append(Change(key, None, None))
        return True

    def expire(self) -> None:
        """Advances `now`, and removes every key that is overdue.

        This runs before each command, so a command never sees an expired key,
        and no key expires in the middle of a command.
        """
        self.now = time.time_ns() // 1_000_000
        while self._heap and self._heap[0][0] < self.now:
            deadline, key = heapq.heappop(self._heap)
            if self._deadlines.get(key) == deadline:
                # This needs no record, because the deadline already has one.
                self._remove(key)

    def evict(self) -> None:
        while self._limit and self._usage > self._limit:
            self.delete(next(iter(self._values)))

    def take_changes(self) -> list[Change]:
        """Returns what `put` and `delete` have changed since the last call."""
        changes, self._changes = self._changes, []
        return changes

    def apply(self, changes: list[Change]) -> None:
        """Repeats recorded changes, without evicting or recording anything."""
        for key, value, deadline in changes:
            if value is None:
                self._remove(key)
            else:
                self._insert(key, value, deadline)

    def snapshot(self) -> list[Change]:
        return [
            Change(key, value, self.deadline(key))
            for key, value in self._values.items()
        ]

    def restore(self, snapshot: list[Change]) -> None:
        for key in list(self._values):
            self._remove(key)
        self.apply(snapshot)

    def _insert(self, key: bytes, value: bytes, deadline: int | None) -> None:
        self._remove(key)
        self._values[key] = value
        self._usage += len(key) + len(value)
        if deadline is not None:
            self._deadlines[key] = deadline
            heapq.heappush(self._heap, (deadline, key))
            # Otherwise, refreshing one key's TTL would grow the heap without limit.
            if len(self._heap) > 2 * len(self._deadlines):
                self._heap = [(when, name) for name, when in self._deadlines.items()]
                heapq.heapify(self._heap)

    def _remove(self, key: bytes) -> None:
        value = self._values.pop(key, None)
        if value is not None:
            self._usage -= len(key) + len(value)
        self._deadlines.pop(key, None)
