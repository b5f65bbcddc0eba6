"""Worker pool with backpressure and graceful shutdown

A service offloads its slow work to a small thread pool. The backlog must be bounded, a failing job
must not kill a worker, and shutdown must not leave any caller blocked. Build the pool with
`threading`, and without `ThreadPoolExecutor`. Any thread may call its methods, and a job may submit
another job.

1. `workers` threads run the jobs in FIFO order.
2. Idle workers block instead of polling.
3. Up to `capacity` additional jobs can wait in the queue.
4. When the queue is full, `submit` blocks until there is room, whereas `try_submit` raises
   `PoolFull`.
5. A worker survives every `BaseException`, even `SystemExit`.
6. Once `shutdown` has started, both submit methods raise `PoolShutDown`, whether or not the queue
   is full.
7. A `submit` that is already blocked raises it immediately.
8. With `drain=True`, the queued jobs still run.
9. With `drain=False`, they don't, and their tickets raise `Discarded` without waiting for the jobs
   that are running.
10. `shutdown` returns after all workers have exited.

The docstrings in the code specify the rest.

Example: there is one worker, and the capacity is 1. Job a is running, b is queued, and
`try_submit(c)` raises `PoolFull`. `shutdown(drain=False)` waits for a and returns
`Report(done=1, failed=0, discarded=1)`.

How it's tested: the tests block jobs to see which ones run and which ones wait, and race
submissions against shutdown. A scheduler runs your threads one at a time, may switch between them
at any statement, and reports deadlocks. Time stands still, so timeouts and `time.sleep` never end.
"""

from __future__ import annotations

import threading  # noqa: F401
from collections.abc import Callable
from dataclasses import dataclass
from typing import Generic, TypeVar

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


class Pool:
    def __init__(self, workers: int, capacity: int) -> None:
        """Both numbers are at least 1."""
        raise NotImplementedError("step 1: start the workers, each with a loop that takes jobs")

    def submit(self, job: Callable[[], T]) -> Ticket[T]:
        raise NotImplementedError("step 2: wait for room, then enqueue the job")

    def try_submit(self, job: Callable[[], T]) -> Ticket[T]:
        raise NotImplementedError("step 3: enqueue the job without blocking")

    def shutdown(self, drain: bool) -> Report:
        """Returns a report that counts every job that the pool ever accepted.

        A job that raises counts as failed, whatever the exception. This method is called exactly
        once, and never by a job.
        """
        raise NotImplementedError("step 4: stop accepting jobs, wake all waiters, join the workers")


class Ticket(Generic[T]):
    """The handle for one job. Only your pool creates tickets, so choose your own constructor."""

    def wait(self) -> T:
        """Blocks until the job finishes, and then returns its value or raises its exception.

        This works as often as it is called, and on any thread.
        """
        raise NotImplementedError("step 5: wait for the outcome, then return or raise it")
