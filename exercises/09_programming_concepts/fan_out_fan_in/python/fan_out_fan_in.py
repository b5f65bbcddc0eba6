"""Fan-out/fan-in pipeline with cancellation

An import job validates its lines on several threads. When the user cancels the import, all of those
threads must exit. Write the building blocks for such a pipeline with `threading` and the `Channel`
in pipeline_channel.py. The sending side of a channel calls `close` after its last value, and the
receiving side calls `cancel` to stop early. Calling either one again is harmless.

1. `fan_out`, `fan_in` and `ordered_map` return immediately.
2. The outputs of `fan_out` and `fan_in` have capacity 0.
3. In those two functions, each worker or source has at most one value that has been taken but not
   yet delivered.
4. `ordered_map` takes a value from `source` only while fewer than `window` values are in flight,
   meaning taken but not yet received by the consumer.
5. Within that limit, `ordered_map` keeps its workers busy, even when the consumer isn't reading.
6. An output closes after its last value, even if there are no values or no sources.
7. Once all the outputs of a call are canceled, it cancels its sources and its threads exit. It's
   enough for each thread to notice this when its own send fails.
8. While any output of `fan_out` is still in use, the workers for the remaining outputs carry on.
9. `run_all` runs all jobs concurrently, however many there are.
10. The first exception in a job sets the `stop` event, and nothing else does.

`workers` and `window` are at least 1, a value can be `None`, and `f` never raises an exception.

The docstrings in the code specify the rest.

Example: `ordered_map` has 2 workers and a window of 3, and value 0 is slow. The other worker
processes 1 and 2 and then goes idle. Value 3 is taken once the consumer has received the result
for 0.

How it's tested: the tests use slow values, idle sources and consumers that stop early. A scheduler
runs your threads one at a time, may switch between them at any statement, and reports deadlocks,
leaked threads and uncaught exceptions. Time stands still, so timeouts and `time.sleep` never end.
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Sequence
from typing import TypeVar

from pipeline_channel import Cancelled, Channel, Closed  # noqa: F401

T = TypeVar("T")
R = TypeVar("R")


def fan_out(source: Channel[T], workers: int, f: Callable[[T], R]) -> list[Channel[R]]:
    """Starts `workers` threads and returns one output channel for each.

    An idle worker takes the next value from `source` and sends `f(value)` to its own output.
    """
    raise NotImplementedError("step 1: start workers that share the source")


def fan_in(sources: Sequence[Channel[T]]) -> Channel[T]:
    """Forwards values from all sources as they arrive, preserving the order within each source."""
    raise NotImplementedError("step 2: forward every source to a single output")


def ordered_map(source: Channel[T], workers: int, window: int, f: Callable[[T], R]) -> Channel[R]:
    """Runs `f` on `workers` threads and emits the results in input order."""
    raise NotImplementedError("step 3: number the values, fan out, fan in, and restore the order")


def run_all(jobs: Sequence[Callable[[threading.Event], object]]) -> None:
    """Runs the jobs, and passes each the same `stop` event.

    After all the jobs have finished, raises the first exception that occurred, if there was one.
    """
    raise NotImplementedError("step 4: run the jobs, keep the first exception, and wait for all")
