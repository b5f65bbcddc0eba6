"""A token bucket for each user."""

import math
import threading
import time

from messages import Rejection


class Limiter:
    def __init__(self, burst: int, refill_ms: int) -> None:
        self.burst = burst
        self.refill_seconds = refill_ms / 1000
        self.lock = threading.Lock()
        # Each user's tokens, and when they were counted.
        self.buckets: dict[str, tuple[float, float]] = {}

    def take(self, user: str) -> None:
        with self.lock:
            now = time.monotonic()
            tokens, updated = self.buckets.get(user, (self.burst, now))
            tokens = min(tokens + (now - updated) / self.refill_seconds, self.burst)
            if tokens < 1:
                seconds = math.ceil((1 - tokens) * self.refill_seconds)
                raise Rejection(429, ("Retry-After", str(seconds)))
            self.buckets[user] = (tokens - 1, now)
