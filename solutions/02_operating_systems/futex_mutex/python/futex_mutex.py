from __future__ import annotations

from futex import Futex

FREE = 0
TAKEN = 1
WANTED = 2  # The lock is taken, and another thread may be waiting for it.


class Mutex:
    def __init__(self, futex: Futex) -> None:
        self.futex = futex  # Its value starts at 0.

    def try_lock(self) -> bool:
        return self.futex.compare_and_swap(FREE, TAKEN)

    def lock(self) -> None:
        if self.try_lock():
            return
        # Other threads may be asleep too, so the state stays WANTED once the lock is ours.
        while self.futex.swap(WANTED) != FREE:
            self.futex.wait(WANTED)

    def unlock(self) -> None:
        if self.futex.swap(FREE) == WANTED:
            self.futex.wake(1)
