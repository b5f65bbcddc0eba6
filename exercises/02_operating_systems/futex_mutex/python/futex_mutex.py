"""Build a mutex on a futex

A lock is acquired a million times per second, and it is almost always free. This uncontended case
must not require a system call. When the lock is contended, a thread has to sleep, and another
thread has to wake it.

Implement `Mutex`, using its `Futex` as the only state. Python doesn't expose futexes, so read the
small model in `futex.py` first. Only the owner calls `unlock`.

1. Only one thread owns the lock at a time.
2. `try_lock` acquires a free lock and returns `True`. Otherwise, it returns `False` and changes
   nothing.
3. `lock` sleeps in `wait` until it acquires the lock, instead of spinning.
4. No thread sleeps forever while the lock is free.
5. `unlock` wakes at most one thread.
6. An uncontended `lock` and `unlock` call neither `wait` nor `wake`.

Example: A locks (state 1). B tries to lock and goes to sleep (state 2). A unlocks (state 0) and
wakes B.

Before you start: B wakes up and acquires the lock. Can it tell whether a third thread is still
asleep?

How it's tested: a scheduler runs the threads one at a time, may switch between any two futex
operations, and reports deadlocks. The tests also cause spurious wakeups.
"""

from __future__ import annotations

from futex import Futex

FREE = 0
TAKEN = 1
WANTED = 2  # The lock is taken, and another thread may be waiting for it.


class Mutex:
    def __init__(self, futex: Futex) -> None:
        self.futex = futex  # Its value starts at 0.

    def try_lock(self) -> bool:
        raise NotImplementedError("step 1: take a free lock in one atomic operation")

    def lock(self) -> None:
        raise NotImplementedError("step 2: try the fast path, then sleep until the lock is yours")

    def unlock(self) -> None:
        raise NotImplementedError("step 3: free the lock, and wake a waiter if there may be one")
