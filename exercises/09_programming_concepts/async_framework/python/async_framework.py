"""Capstone: an event loop for coroutines

`async` and `await` only let a function suspend itself. Something else has to resume it when its
socket has data or its timer expires. Write that event loop, without `asyncio` or threads.
`coroutine.send(None)` runs a coroutine until something that it awaits executes a `yield`, or until
it returns, which raises `StopIteration`. `coroutine.throw(error)` resumes it with an exception.

1. Ready tasks run in FIFO order.
2. A task's exception affects only the tasks that await it.
3. `await loop.sleep(seconds)` always suspends the task, even for 0 seconds.
4. Timers fire in deadline order, and timers with the same deadline fire in the order they were set.
5. Each turn of the loop calls `poller.wait` and then runs each ready task once.
6. The timeout is 0 if a task is already ready. Otherwise, it is the time until the earliest timer
   (at least 0), or `None` if there are no timers.
7. `poller.wait` gets just the descriptors that tasks are waiting for in `loop.io`.
8. If there is no ready task, timer or descriptor, `run` raises `Deadlock` instead of waiting.
9. `task.cancel()` removes whatever the task is waiting for and makes it ready.
10. When a canceled task next runs, its `await` raises `Cancelled`, once, so the task may catch that
    and continue.

The docstrings in the code specify the rest.

Example: at time 0, one task sleeps for 50 seconds and another starts a read. The loop waits with a
timeout of 50. Data arrives at time 20, and the reader runs. The next timeout is 30.

How it's tested: your loop runs against a `Poller` (see loop_poller.py) with a fake clock, which can
return early or late. Then it runs an echo server with five clients on real sockets.
"""

from __future__ import annotations

from collections.abc import Callable, Coroutine, Generator
from typing import Any, Generic, Literal, TypeVar

from loop_poller import Poller

T = TypeVar("T")
Direction = Literal["read", "write"]


class Cancelled(BaseException):
    """Raised inside a canceled task. `except Exception` doesn't catch it."""


class Deadlock(Exception):
    """Every task is waiting for another task."""


class Loop:
    def __init__(self, poller: Poller) -> None:
        raise NotImplementedError("step 1: store the ready tasks, the timers and the I/O waiters")

    def spawn(self, coroutine: Coroutine[Any, Any, T]) -> Task[T]:
        """Makes a task ready but doesn't start it."""
        raise NotImplementedError("step 2: wrap the coroutine in a task and queue it")

    def run(self, main: Coroutine[Any, Any, T]) -> T:
        """Spawns `main`, runs the loop until it ends, and returns its value or raises its error.

        As soon as `main` ends, the other tasks are abandoned, even those that are ready in the same
        turn. This is called only once per loop.
        """
        raise NotImplementedError("step 3: wait for events and run the ready tasks, in a loop")

    async def sleep(self, seconds: float) -> None:
        raise NotImplementedError("step 4: set a timer and suspend the task")

    async def io(self, fd: int, direction: Direction, operation: Callable[[], T]) -> T:
        """Calls `operation` immediately and returns its result.

        On `BlockingIOError`, waits until `fd` is ready in that direction and tries again. Other
        exceptions propagate. One reader and one writer can wait on a descriptor at the same time.
        """
        raise NotImplementedError("step 5: try the operation, and suspend if it would block")


class Task(Generic[T]):
    """Only your loop creates tasks, so choose your own constructor."""

    def __await__(self) -> Generator[Any, Any, T]:
        """Returns the task's value or raises its exception, even if the task ended long ago.

        Any number of tasks can await the same one.
        """
        raise NotImplementedError("step 6: yield to the loop until this task has ended")

    def cancel(self) -> None:
        """Cancels this task. A task never cancels itself.

        - A task that is already ready keeps its place in the queue.
        - A task that hasn't started ends with `Cancelled` without running.
        - Canceling a task that has ended does nothing.
        - Canceling a waiter doesn't cancel the task it awaits.
        """
        raise NotImplementedError("step 7: stop the wait, and resume the task with Cancelled")
