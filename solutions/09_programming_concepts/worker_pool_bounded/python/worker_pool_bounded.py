from __future__ import annotations

import threading
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Generic, TypeVar

T = TypeVar("T")


class PoolFull(Exception):
    """The queue has no room for the job."""


class PoolShutDown(Exception):
    """The pool no longer accepts jobs."""


class Discarded(Exception):
    """The pool was shut down before the job started."""


@dataclass
class Report:
    done: int = 0  # The jobs that returned.
    failed: int = 0  # The jobs that raised an exception.
    discarded: int = 0


class Ticket(Generic[T]):
    """The handle for one job."""

    value: T

    def __init__(self, job: Callable[[], T]) -> None:
        self.job = job
        self.error: BaseException | None = None
        self.finished = threading.Event()

    def run(self) -> None:
        try:
            self.value = self.job()
        except BaseException as error:
            # Even `SystemExit` belongs to the job's caller, and must not end the worker.
            self.error = error
        self.finished.set()

    def discard(self) -> None:
        self.error = Discarded()
        self.finished.set()

    def wait(self) -> T:
        self.finished.wait()
        if self.error is not None:
            raise self.error
        return self.value


class Pool:
    def __init__(self, workers: int, capacity: int) -> None:
        self.capacity = capacity
        self.lock = threading.Lock()  # Guards `queue`, `stopping` and `report`.
        self.has_work = threading.Condition(self.lock)
        self.has_room = threading.Condition(self.lock)
        self.queue: deque[Ticket[Any]] = deque()
        self.stopping = False
        self.report = Report()

        self.threads = [threading.Thread(target=self._work) for _ in range(workers)]
        for thread in self.threads:
            thread.start()

    def submit(self, job: Callable[[], T]) -> Ticket[T]:
        with self.lock:
            # Backpressure: a full queue slows the caller down instead of growing.
            while len(self.queue) >= self.capacity and not self.stopping:
                self.has_room.wait()
            return self._enqueue(job)

    def try_submit(self, job: Callable[[], T]) -> Ticket[T]:
        with self.lock:
            if len(self.queue) >= self.capacity and not self.stopping:
                raise PoolFull
            return self._enqueue(job)

    def shutdown(self, drain: bool) -> Report:
        with self.lock:
            self.stopping = True
            while self.queue and not drain:
                self.queue.popleft().discard()
                self.report.discarded += 1

            # Both idle workers and blocked submitters have to notice the shutdown.
            self.has_work.notify_all()
            self.has_room.notify_all()

        # Join without the lock, because the workers need it to finish.
        for thread in self.threads:
            thread.join()
        return self.report

    def _enqueue(self, job: Callable[[], T]) -> Ticket[T]:
        """The caller holds the lock."""
        if self.stopping:
            raise PoolShutDown

        ticket = Ticket(job)
        self.queue.append(ticket)
        self.has_work.notify()
        return ticket

    def _work(self) -> None:
        while True:
            with self.lock:
                while not self.queue and not self.stopping:
                    self.has_work.wait()
                # Exit only once the queue is empty, which is what drains it during a shutdown.
                if not self.queue:
                    return
                ticket = self.queue.popleft()
                self.has_room.notify()

            # Run the job without the lock, so that jobs can overlap and submit other jobs.
            ticket.run()

            with self.lock:
                if ticket.error is None:
                    self.report.done += 1
                else:
                    self.report.failed += 1
