"""Circuit breaker state machine

The payment provider is down, and every checkout waits 30 seconds to find out. A circuit breaker
tracks the outcomes of recent calls and fails fast while the provider is unhealthy. A caller gets a
permit from `acquire`, and later passes it to `report` at most once. A permit can be any value that
you like. `clock()` returns the time in seconds, which never decreases.

1. The breaker starts out closed, which means that every caller gets a permit.
2. Each success and failure is recorded until it expires, `window` seconds after it was reported.
3. After each success or failure, the breaker opens if there are at least `min_calls` unexpired
   outcomes and at least `percent` percent of them are failures.
4. It stays open for `pause` seconds, during which `acquire` raises `BreakerOpen(retry_at)`.
5. From `retry_at` on, it is half-open: at most `trials` permits can be outstanding at once, and
   additional callers get `BreakerBusy`.
6. A successful trial call closes the breaker and resets it completely, with no recorded outcomes.
7. A failed trial call reopens it for twice as long as the previous time, up to `max_pause`.
8. A permit becomes stale once the breaker has opened, reopened or closed since issuing it. A stale
   permit occupies no trial slot, and reporting it has no effect.
9. Many threads share one breaker, so `acquire` and `report` must each be atomic, including their
   calls to `clock`. Keep a `threading.Lock` in an attribute of the breaker.
10. `call` doesn't hold the lock while `function` runs.

The docstrings in the code specify the rest.

Example: `min_calls` is 4, `percent` is 50 and `pause` is 10. A success, a failure, a success and a
failure in seconds 1 to 4 open the breaker until second 14. The trial call at second 14 fails, so
the breaker reopens until second 34.

Before you start: how can the breaker tell a stale permit from a new one if both have the same
timestamp?

How it's tested: fixed and random scripts on a fake clock are compared with a model. To find race
conditions, the tests pause one thread at each line of your code in turn while a second one runs.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from enum import Enum
from typing import Any, TypeVar

T = TypeVar("T")


@dataclass(frozen=True)
class Config:
    """Times are in seconds. Every value is at least 1, and `pause` is at most `max_pause`."""

    window: float
    min_calls: int
    percent: int
    pause: float
    max_pause: float
    trials: int


class Outcome(Enum):
    SUCCESS = "success"
    FAILURE = "failure"
    IGNORED = "ignored"  # Says nothing about the provider's health, such as an invalid card number.


class BreakerOpen(Exception):
    def __init__(self, retry_at: float) -> None:
        super().__init__(f"the breaker is open until {retry_at}")
        self.retry_at = retry_at


class BreakerBusy(Exception):
    """The breaker is half-open, and all trial slots are taken."""


class Breaker:
    def __init__(self, config: Config, clock: Callable[[], float]) -> None:
        raise NotImplementedError("step 1: set up the state and its lock")

    def acquire(self) -> Any:
        raise NotImplementedError("step 2: reject the call or return a permit")

    def report(self, permit: Any, outcome: Outcome) -> None:
        """Reports how the call with this permit ended.

        The first trial call that succeeds or fails decides the next state. In any state, `IGNORED`
        only frees the permit's trial slot, if it has one.
        """
        raise NotImplementedError("step 3: record the outcome, and open or close if needed")

    def call(self, function: Callable[[], T], ignore: tuple[type[Exception], ...] = ()) -> T:
        """Acquires a permit, runs `function` and reports the outcome.

        Returns the function's result or lets its exception propagate. The outcome is:

        - `SUCCESS` for any return value.
        - `FAILURE` for an `Exception` that isn't an instance of a class in `ignore`.
        - `IGNORED` for any other `BaseException`, including `KeyboardInterrupt`.
        """
        raise NotImplementedError("step 4: acquire a permit, run the function, report the outcome")
