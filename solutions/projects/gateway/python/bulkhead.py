"""Limits a service's requests in flight."""

import threading

from messages import Rejection


class Bulkhead:
    """A `with` block holds one slot."""

    def __init__(self, slots: float) -> None:
        self.lock = threading.Lock()
        self.free = slots

    def __enter__(self) -> None:
        with self.lock:
            if self.free < 1:
                raise Rejection(503)
            self.free -= 1

    def __exit__(self, *error: object) -> None:
        with self.lock:
            self.free += 1
