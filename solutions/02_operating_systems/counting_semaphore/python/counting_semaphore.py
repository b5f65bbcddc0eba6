from __future__ import annotations

import threading


class Closed(Exception):
    """The semaphore no longer grants permits."""


class Semaphore:
    def __init__(self, permits: int) -> None:
        """`permits` is at least 1."""
        self.available = self.limit = permits
        self.closed = False
        self.changed = threading.Condition()

    def try_acquire(self) -> bool:
        with self.changed:
            if self.closed or self.available == 0:
                return False
            self.available -= 1
            return True

    def acquire(self) -> None:
        with self.changed:
            while self.available == 0 and not self.closed:
                self.changed.wait()
            if self.closed:
                raise Closed
            self.available -= 1

    def release(self, n: int = 1) -> None:
        with self.changed:
            if self.available + n > self.limit:
                raise ValueError("released more permits than were acquired")
            self.available += n
            self.changed.notify(n)

    def __enter__(self) -> None:
        self.acquire()

    def __exit__(self, *error: object) -> None:
        self.release()

    def close(self) -> None:
        with self.changed:
            self.closed = True
            self.changed.notify_all()
