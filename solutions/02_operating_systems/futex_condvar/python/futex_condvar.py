from __future__ import annotations

import threading
from collections import deque
from typing import Generic, TypeVar

T = TypeVar("T")


class Closed(Exception):
    """The queue has been closed."""


class Condition:
    """Callers hold `mutex` when they call `wait`, `notify` or `notify_all`."""

    def __init__(self, mutex: threading.Lock) -> None:
        self.mutex = mutex
        self.waiters: deque[threading.Lock] = deque()

    def wait(self) -> None:
        # Each waiter has its own lock, which starts out held. Acquiring it again blocks until
        # `notify` releases it.
        waiter = threading.Lock()
        waiter.acquire()

        # Enqueue before releasing the mutex, or a notification in between would be lost.
        self.waiters.append(waiter)
        self.mutex.release()
        waiter.acquire()  # This doesn't block if the notification has already arrived.
        self.mutex.acquire()

    def notify(self) -> None:
        if self.waiters:
            self.waiters.popleft().release()

    def notify_all(self) -> None:
        while self.waiters:
            self.notify()


class BoundedQueue(Generic[T]):
    def __init__(self, capacity: int) -> None:
        """`capacity` is at least 1."""
        self.items: deque[T] = deque()
        self.capacity = capacity
        self.closed = False
        self.mutex = threading.Lock()
        self.not_empty = Condition(self.mutex)
        self.not_full = Condition(self.mutex)

    def put(self, item: T) -> None:
        with self.mutex:
            # Check again after waking up, because another producer may have taken the slot.
            while len(self.items) == self.capacity and not self.closed:
                self.not_full.wait()
            if self.closed:
                raise Closed

            self.items.append(item)
            self.not_empty.notify()

    def get(self) -> T:
        with self.mutex:
            while not self.items and not self.closed:
                self.not_empty.wait()
            # A closed queue still returns the items that it accepted.
            if not self.items:
                raise Closed

            self.not_full.notify()
            return self.items.popleft()

    def close(self) -> None:
        with self.mutex:
            self.closed = True
            self.not_empty.notify_all()
            self.not_full.notify_all()
