"""Stops calling a service that keeps failing."""

from __future__ import annotations

import math
import threading
import time

from messages import Rejection


class Breaker:
    """A circuit breaker. With the defaults, it never opens."""

    def __init__(self, failures: float = math.inf, open_ms: int = 0) -> None:
        self.threshold = failures
        self.open_seconds = open_ms / 1000
        self.lock = threading.Lock()
        self.failures = 0
        self.open_until: float | None = None  # None while it's closed
        self.has_trial = False
        self.generation = 0  # how often it has opened

    def admit(self) -> int:
        """Returns the generation, which the caller must pass to `record`."""
        with self.lock:
            if self.open_until is not None:
                if self.has_trial or time.monotonic() < self.open_until:
                    raise Rejection(503)
                self.has_trial = True
            return self.generation

    def record(self, generation: int, succeeded: bool | None) -> None:
        """Ends a request. `succeeded` is None if it has no result."""
        with self.lock:
            if generation != self.generation:
                return
            self.has_trial = False
            if succeeded:
                self.failures = 0
                self.open_until = None
            elif succeeded is not None:
                # Only a success resets the count, so a failed trial reopens it.
                self.failures += 1
                if self.failures >= self.threshold:
                    self.open_until = time.monotonic() + self.open_seconds
                    self.generation += 1
