"""A service's backends, and whose turn it is."""

from __future__ import annotations

import math
import threading
import time
from dataclasses import dataclass

from canary import Canary


@dataclass
class Backend:
    address: str
    is_healthy: bool = True
    is_canary: bool = False
    expires: float = math.inf
    in_flight: int = 0

    def is_active(self) -> bool:
        return time.monotonic() < self.expires


class Pool:
    def __init__(self, addresses: list[str], ttl_ms: int) -> None:
        self.lock = threading.Lock()
        self.backends = [Backend(address) for address in addresses]
        self.turns = {False: 0, True: 0}  # by Backend.is_canary
        self.ttl = ttl_ms / 1000
        self.canary = Canary(percent=0, failures_left=0)

    def pick(self, tried: list[str], user: str | None) -> Backend | None:
        """Returns the next backend, which the caller must release."""
        with self.lock:
            usable = [it for it in self.backends if it.is_healthy and it.is_active()]
            usable = [it for it in usable if it.address not in tried]
            to_canary = self.canary.includes(user) and any(
                it.is_canary for it in usable
            )
            usable = [it for it in usable if it.is_canary == to_canary]
            if not usable:
                return None
            backend = usable[self.turns[to_canary] % len(usable)]
            # If retries took turns, one broken backend of two would always be next.
            if not tried:
                self.turns[to_canary] += 1
            backend.in_flight += 1
            return backend

    def release(self, backend: Backend) -> None:
        with self.lock:
            backend.in_flight -= 1

    def record_failure(self, backend: Backend) -> None:
        with self.lock:
            if backend.is_canary:
                self.canary.record_failure()

    def register(self, address: str, is_canary: bool) -> None:
        with self.lock:
            self._forget_drained()
            backend = self._find(address)
            if backend is None:
                backend = Backend(address)
                self.backends.append(backend)
            backend.is_canary = is_canary
            backend.expires = time.monotonic() + self.ttl

    def deregister(self, address: str) -> None:
        with self.lock:
            if backend := self._find(address):
                backend.expires = -math.inf

    def set_canary(self, canary: Canary) -> None:
        with self.lock:
            self.canary = canary

    def status(self) -> dict[str, object]:
        with self.lock:
            self._forget_drained()
            states = {
                it.address: "active" if it.is_active() else "draining"
                for it in self.backends
            }
            return {"instances": states, "canary_percent": self.canary.percent}

    def _find(self, address: str) -> Backend | None:
        return next((it for it in self.backends if it.address == address), None)

    def _forget_drained(self) -> None:
        self.backends = [it for it in self.backends if it.is_active() or it.in_flight]
