from __future__ import annotations

import heapq
import types
from collections import deque
from collections.abc import Callable, Coroutine, Generator
from itertools import count
from typing import Any, Generic, Literal, TypeVar

from loop_poller import Poller

T = TypeVar("T")
Direction = Literal["read", "write"]


class Cancelled(BaseException):
    """Raised inside a canceled task. `except Exception` doesn't catch it."""


class Deadlock(Exception):
    """Every task is waiting for another task."""


class Task(Generic[T]):
    value: T

    def __init__(self, loop: Loop, coroutine: Coroutine[Any, Any, T]) -> None:
        self.loop = loop
        self.coroutine = coroutine
        self.done = False
        self.cancel_requested = False
        self.error: BaseException | None = None
        # The tasks that await this one. Each is its own key, because `suspend` needs a dict.
        self.waiters: dict[Task[Any], Task[Any]] = {}
        self.stop_waiting: Callable[[], object] | None = None  # Set while the task is waiting.

    def __await__(self) -> Generator[Any, Any, T]:
        if not self.done:
            yield from suspend(self.loop.current, self.waiters, self.loop.current)
        if self.error is not None:
            raise self.error
        return self.value

    def cancel(self) -> None:
        self.cancel_requested = True
        self.wake()

    def wake(self) -> None:
        """Does nothing if the task is already ready or has ended."""
        if self.stop_waiting is not None:
            self.stop_waiting()
            self.stop_waiting = None
            self.loop.ready.append(self)

    def step(self) -> None:
        """Runs the coroutine until it suspends or ends."""
        try:
            if self.cancel_requested:
                # Deliver the cancellation only once, so that the task can still await its cleanup.
                self.cancel_requested = False
                self.coroutine.throw(Cancelled())
            else:
                self.coroutine.send(None)
            return  # The coroutine has suspended.
        except StopIteration as stop:
            self.value = stop.value
        except (Exception, Cancelled) as error:
            self.error = error

        self.done = True
        # Iterate over a copy, because waking a task removes it from `waiters`.
        for waiter in list(self.waiters):
            waiter.wake()


@types.coroutine
def suspend(task: Task[Any], table: dict[Any, Task[Any]], key: object) -> Generator[Any, Any, None]:
    """Yields to the loop, and keeps the task in `table` until it is woken."""
    table[key] = task
    task.stop_waiting = lambda: table.pop(key)
    yield


class Loop:
    current: Task[Any]  # The task that is running.

    def __init__(self, poller: Poller) -> None:
        self.poller = poller
        self.ready: deque[Task[Any]] = deque()
        self.readers: dict[int, Task[Any]] = {}
        self.writers: dict[int, Task[Any]] = {}
        self.sleepers: dict[int, Task[Any]] = {}  # By timer ID.
        self.timers: list[tuple[float, int]] = []  # A heap of deadlines with their timer IDs.
        self.timer_ids = count()

    def spawn(self, coroutine: Coroutine[Any, Any, T]) -> Task[T]:
        task = Task(self, coroutine)
        self.ready.append(task)
        return task

    def run(self, main: Coroutine[Any, Any, T]) -> T:
        task = self.spawn(main)
        while True:
            self._poll()

            # Tasks that become ready during this turn run in the next one, so they can't starve I/O
            # and timers.
            for _ in range(len(self.ready)):
                self.current = self.ready.popleft()
                self.current.step()
                if task.done:
                    if task.error is not None:
                        raise task.error
                    return task.value

    async def sleep(self, seconds: float) -> None:
        # IDs increase, so timers with the same deadline fire in the order they were set.
        timer = next(self.timer_ids)
        heapq.heappush(self.timers, (self.poller.now() + seconds, timer))
        await suspend(self.current, self.sleepers, timer)

    async def io(self, fd: int, direction: Direction, operation: Callable[[], T]) -> T:
        # Readiness is only a hint, so the operation may block again after a wakeup.
        while True:
            try:
                return operation()
            except BlockingIOError:
                pass

            await suspend(self.current, self.readers if direction == "read" else self.writers, fd)

    def _timeout(self) -> float | None:
        """Returns how long the poller may block, or `None` if there is no limit."""
        # A heap can't cheaply remove an entry, so a canceled timer stays until it is at the top.
        while self.timers and self.timers[0][1] not in self.sleepers:
            heapq.heappop(self.timers)

        if self.ready:
            return 0
        if self.timers:
            return max(0, self.timers[0][0] - self.poller.now())
        if self.readers or self.writers:
            return None
        raise Deadlock

    def _poll(self) -> None:
        readable, writable = self.poller.wait(self.readers, self.writers, self._timeout())
        for fd in readable:
            self.readers[fd].wake()
        for fd in writable:
            self.writers[fd].wake()

        now = self.poller.now()
        while self.timers and self.timers[0][0] <= now:
            _, timer = heapq.heappop(self.timers)
            if timer in self.sleepers:
                self.sleepers[timer].wake()
