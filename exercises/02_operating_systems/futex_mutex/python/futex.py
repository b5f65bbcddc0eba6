"""A model of a Linux futex: an integer that threads can sleep on. Each method is atomic."""

from __future__ import annotations

import threading
from collections import deque


class Futex:
    def __init__(self) -> None:
        self._value = 0
        self._atomic = threading.Lock()
        self._sleepers: deque[threading.Event] = deque()
        self._system_calls: list[str] = []

    def load(self) -> int:
        with self._atomic:
            return self._value

    def swap(self, new: int) -> int:
        """Stores `new`, and returns the previous value."""
        with self._atomic:
            previous, self._value = self._value, new
            return previous

    def compare_and_swap(self, expected: int, new: int) -> bool:
        """Stores `new` only if the value is `expected`, and returns whether it did."""
        with self._atomic:
            if self._value != expected:
                return False
            self._value = new
            return True

    def wait(self, expected: int) -> None:
        """A system call that sleeps only if the value is `expected`. It may return spuriously."""
        with self._atomic:
            self._system_calls.append(f"wait({expected})")
            if self._value != expected:
                return
            woken = threading.Event()
            self._sleepers.append(woken)
        woken.wait()

    def wake(self, count: int) -> None:
        """A system call that wakes up to `count` of the threads that are asleep right now."""
        with self._atomic:
            self._system_calls.append(f"wake({count})")
            for _ in range(min(count, len(self._sleepers))):
                self._sleepers.popleft().set()
