"""A fixed-window rate limit on failed logins."""

import hashlib
import math
import threading
import time
from collections import OrderedDict
from dataclasses import dataclass

from web import ApiError


@dataclass
class Window:
    ends_at: float
    failures: int = 0


class LoginThrottle:
    def __init__(self, limit: int, window_seconds: int) -> None:
        self.limit = limit
        self.window_seconds = window_seconds
        self.windows: OrderedDict[bytes, Window] = OrderedDict()
        # The lock is reentrant because record calls check while holding it.
        self.lock = threading.RLock()

    def check(self, email: str) -> None:
        """Raises a 429 error if the address has reached the limit."""
        with self.lock:
            now = time.monotonic()
            self.remove_expired(now)
            window = self.windows.get(key_for(email))
            if window and window.failures >= self.limit:
                error = ApiError(429, {"credentials": "too many failed logins"})
                seconds_left = math.ceil(window.ends_at - now)
                error.response.headers["Retry-After"] = str(seconds_left)
                raise error

    def record(self, email: str, succeeded: bool) -> None:
        """Records the result of a login, or raises a 429 error."""
        key = key_for(email)
        with self.lock:
            # Other requests may have reached the limit while this one was hashing.
            self.check(email)
            if succeeded:
                self.windows.pop(key, None)
            else:
                new_window = Window(time.monotonic() + self.window_seconds)
                self.windows.setdefault(key, new_window).failures += 1

    def remove_expired(self, now: float) -> None:
        # All windows have the same length, so the oldest one ends first.
        while self.windows and next(iter(self.windows.values())).ends_at <= now:
            self.windows.popitem(last=False)


def key_for(email: str) -> bytes:
    # A hash takes the same memory, however long an address someone sends.
    return hashlib.sha256(email.encode().lower()).digest()
