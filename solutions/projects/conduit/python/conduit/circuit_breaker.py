"""A circuit breaker, which stops calls to a service that keeps failing."""

import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from enum import Enum, auto


class CircuitOpenError(Exception):
    """The call wasn't attempted."""


class State(Enum):
    CLOSED = auto()
    OPEN = auto()
    HALF_OPEN = auto()


class CircuitBreaker:
    def __init__(self, threshold: int, cooldown: float) -> None:
        self._threshold = threshold
        self._cooldown = cooldown
        self._lock = threading.Lock()
        self._state = State.CLOSED
        self._failures = 0
        self._open_until = 0.0
        # Counts how often the breaker has opened, to recognize late outcomes.
        self._generation = 0

    @contextmanager
    def guard(self) -> Iterator[None]:
        """Runs the `with` block unless the breaker is open. Raising is a failure."""
        generation = self._admit()
        succeeded = False
        try:
            yield
            succeeded = True
        finally:
            self._record(generation, succeeded)

    def _admit(self) -> int:
        with self._lock:
            if self._state is State.OPEN and time.monotonic() >= self._open_until:
                self._state = State.HALF_OPEN  # This call is the probe.
            elif self._state is not State.CLOSED:
                raise CircuitOpenError("the circuit breaker is open")
            return self._generation

    def _record(self, generation: int, succeeded: bool) -> None:
        with self._lock:
            if generation != self._generation:
                return
            if succeeded:
                self._state = State.CLOSED
                self._failures = 0
                return
            self._failures += 1
            if self._failures >= self._threshold:
                self._state = State.OPEN
                self._open_until = time.monotonic() + self._cooldown
                self._generation += 1
