"""Limit concurrency with a counting semaphore

A service has two hundred threads, but its database can handle only ten concurrent queries. The
remaining threads have to wait, and they have to stop waiting at shutdown. Implement `Semaphore`
with a `threading.Condition`, and without the standard library's semaphores.

1. `try_acquire` takes a permit if one is available, and returns whether it did. It never waits for
   a permit.
2. `acquire` sleeps until it gets a permit, instead of polling.
3. `release(n)` adds `n` permits, where `n` may be 0. Any thread may call it, even after `close`.
4. No thread stays asleep while a permit is available.
5. If a release would make more permits available than there were at the start, it raises
   `ValueError` and changes nothing.
6. A `with` block holds one permit, and releases it even if the block raises an exception. The
   exception propagates.
7. After `close`, `acquire` raises `Closed` and `try_acquire` returns `False`, even if permits are
   available.
8. `close` also makes every waiting thread raise `Closed`.

Example with 2 permits: A acquires both, and B and C go to sleep. `release(2)` lets both of them
proceed.

Before you start: a release wakes B, but D calls `try_acquire` before B runs. What must B do?

How it's tested: a scheduler runs the threads one at a time, may switch between them at any
statement, and reports deadlocks. Time stands still, so timeouts and `time.sleep` never end.
"""

from __future__ import annotations

import threading  # noqa: F401


class Closed(Exception):
    """The semaphore no longer grants permits."""


class Semaphore:
    def __init__(self, permits: int) -> None:
        """`permits` is at least 1."""
        raise NotImplementedError("step 1: set up the count and the condition that protects it")

    def try_acquire(self) -> bool:
        raise NotImplementedError("step 2: take a permit if there is one")

    def acquire(self) -> None:
        raise NotImplementedError("step 3: wait for a permit, then take it")

    def release(self, n: int = 1) -> None:
        raise NotImplementedError("step 4: add the permits and wake enough waiters")

    def __enter__(self) -> None:
        self.acquire()

    def __exit__(self, *error: object) -> None:
        raise NotImplementedError("step 5: return the permit at the end of a with block")

    def close(self) -> None:
        raise NotImplementedError("step 6: reject current and future waiters")
