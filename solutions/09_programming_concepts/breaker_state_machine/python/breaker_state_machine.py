from __future__ import annotations

import threading
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from enum import Enum
from typing import TypeVar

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
        self.config = config
        self.clock = clock
        self.lock = threading.Lock()
        self.generation = 0  # Incremented each time the breaker opens or closes.
        self.retry_at: float | None = None  # None while the breaker is closed.
        self.last_pause = config.pause
        self.trials_in_flight = 0
        self.outcomes: deque[tuple[float, bool]] = deque()  # The time, and whether the call failed.
        self.failures = 0

    def acquire(self) -> int:
        """Returns the current generation as the permit."""
        with self.lock:
            if self.retry_at is not None:
                if self.clock() < self.retry_at:
                    raise BreakerOpen(self.retry_at)

                # Half-open: only a few trial calls may test whether the provider has recovered.
                if self.trials_in_flight >= self.config.trials:
                    raise BreakerBusy
                self.trials_in_flight += 1
            return self.generation

    def report(self, permit: int, outcome: Outcome) -> None:
        with self.lock:
            # A slow call from before the last transition says nothing about the current state.
            if permit != self.generation:
                return

            # If the breaker isn't closed, a current permit can only belong to a trial call.
            if self.retry_at is None:
                if outcome is not Outcome.IGNORED:
                    self._record(outcome is Outcome.FAILURE)
            elif outcome is Outcome.SUCCESS:
                self._reset()
            elif outcome is Outcome.FAILURE:
                self._open(min(2 * self.last_pause, self.config.max_pause))
            else:
                self.trials_in_flight -= 1

    def call(self, function: Callable[[], T], ignore: tuple[type[Exception], ...] = ()) -> T:
        permit = self.acquire()
        try:
            result = function()
        except BaseException as error:
            # Report even a `KeyboardInterrupt`, or its trial slot would never be released.
            failed = isinstance(error, Exception) and not isinstance(error, ignore)
            self.report(permit, Outcome.FAILURE if failed else Outcome.IGNORED)
            raise

        self.report(permit, Outcome.SUCCESS)
        return result

    def _record(self, failed: bool) -> None:
        now = self.clock()
        while self.outcomes and now - self.outcomes[0][0] >= self.config.window:
            _, expired_failed = self.outcomes.popleft()
            if expired_failed:
                self.failures -= 1

        self.outcomes.append((now, failed))
        if failed:
            self.failures += 1

        # Without a minimum number of calls, a single failure could be a rate of 100%.
        calls = len(self.outcomes)
        if calls >= self.config.min_calls and self.failures * 100 >= calls * self.config.percent:
            self._open(self.config.pause)

    def _open(self, pause: float) -> None:
        self._reset()
        self.retry_at = self.clock() + pause
        self.last_pause = pause

    def _reset(self) -> None:
        self.generation += 1
        self.retry_at = None
        self.trials_in_flight = 0
        self.outcomes.clear()
        self.failures = 0
