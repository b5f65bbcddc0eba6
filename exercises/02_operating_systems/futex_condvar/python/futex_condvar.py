"""Condition variable and bounded blocking queue

A worker should sleep when there are no jobs, and a producer should sleep when the queue is full.
Implement a condition variable, and then use it to build the queue. These are small versions of
`threading.Condition` and `queue.Queue`.

1. Your only synchronization primitive is `threading.Lock`. It takes the place of a futex: acquiring
   a held lock puts a thread to sleep, and any other thread may release that lock.
2. `wait` releases the mutex, sleeps until it is notified, and acquires the mutex again.
3. It never misses a notification that is sent after it released the mutex.
4. `notify` wakes exactly one waiter, and `notify_all` wakes all of them. Neither affects a thread
   that starts waiting later.
5. `put` appends an item, sleeping while the queue is full. Any value is allowed, even `None`.
6. `get` removes the oldest item, sleeping while the queue is empty.
7. No thread stays asleep when it could make progress.
8. Each `put` or `get` wakes at most one thread.
9. After `close`, `put` raises `Closed`, and `get` returns the remaining items and then raises
   `Closed`. This also applies to threads that were already asleep.

Example with capacity 1: `put(1)` returns, and `put(2)` sleeps. Another thread calls `get`, which
returns 1 and lets the producer finish. After `close`, `get` returns 2 and then raises `Closed`.

Before you start: a thread in `wait` has released the mutex, but it isn't asleep yet. Where can
`notify` leave a wakeup for it?

How it's tested: a scheduler runs the threads one at a time, may switch between them at any
statement, and reports deadlocks. Time stands still, so timeouts and `time.sleep` never end.
"""

from __future__ import annotations

import threading
from typing import Generic, TypeVar

T = TypeVar("T")


class Closed(Exception):
    """The queue has been closed."""


class Condition:
    """Callers hold `mutex` when they call `wait`, `notify` or `notify_all`."""

    def __init__(self, mutex: threading.Lock) -> None:
        raise NotImplementedError("step 1: keep the mutex and a record of the waiters")

    def wait(self) -> None:
        raise NotImplementedError("step 2: release the mutex and sleep without losing a wakeup")

    def notify(self) -> None:
        raise NotImplementedError("step 3: wake one waiter, if there is one")

    def notify_all(self) -> None:
        raise NotImplementedError("step 4: wake every waiter")


class BoundedQueue(Generic[T]):
    def __init__(self, capacity: int) -> None:
        """`capacity` is at least 1."""
        raise NotImplementedError("step 5: set up the items, a mutex and your condition variables")

    def put(self, item: T) -> None:
        raise NotImplementedError("step 6: wait for room, then append the item")

    def get(self) -> T:
        raise NotImplementedError("step 7: wait for an item, then remove it")

    def close(self) -> None:
        raise NotImplementedError("step 8: close the queue and wake both sides")
