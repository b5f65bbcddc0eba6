"""Judges how an answer's time grows, by comparing its time on small inputs and on a large one.

`kit/go/problem/growth.go` and `counted::growth` follow the same method, which the authoring guide
describes under "Judging growth".
"""

from __future__ import annotations

import gc
import time
from collections.abc import Callable, Sequence
from functools import partial, wraps
from math import log2
from random import Random
from typing import Any

from practice_events import report
from practice_interpreter import DEEP, limited
from practice_results import Rejected

__unittest = __tracebackhide__ = True  # unittest and pytest omit this file from tracebacks.

_SLACK = 10  # A call may take this many times what its complexity predicts.
_SAMPLES = 5  # The number of small inputs.
_SCALE_DOWN = 16  # The sizes are first divided by this, which stops a very slow answer early.
_MIN_RATIO = 16  # The large input stays at least this many times as large as a small one.
_SMALLEST = 16  # Below this size, a call's time says nothing about the algorithm.

_MIN_LIMIT = 0.032  # Two ticks of the coarsest CPU clock, in seconds.
_SMALL_LIMIT = 2  # The fixed limit for a small input.
_BUDGET = 0.4  # If the large input would take longer than this, it gets smaller.


class Complexity:
    """A rule on time: its name in a failure, and the work that it allows for an input's size."""

    def __init__(self, name: str, work: Callable[[int], float]) -> None:
        self.name, self.work = name, work


LOG_N = Complexity("O(log n)", log2)
LINEAR = Complexity("O(n)", float)
N_LOG_N = Complexity("O(n log n)", lambda n: n * log2(n))
QUADRATIC = Complexity("O(n²)", lambda n: n * n)
# For a sequence of calls whose length is the size.
CONSTANT_PER_CALL = Complexity("O(1) per call", LINEAR.work)
LOG_N_PER_CALL = Complexity("O(log n) per call", N_LOG_N.work)


class _Overrun(BaseException):
    """Ends a trial whose call number `index` has exceeded its limit."""

    def __init__(self, index: int, call: str, stopped: Rejected) -> None:
        self.index, self.call, self.stopped = index, call, stopped


class _Trial:
    """One run of a test's body. It has a limit for each call, unless the input is small."""

    def __init__(self, limits: Sequence[float]) -> None:
        self.limits = limits
        self.times: list[float] = []

    def run(self, call: Callable[[], Any], describe: Callable[[], str]) -> Any:
        index = len(self.times)
        has_limit = index < len(self.limits)

        cpu_start = time.process_time()
        wall_start = time.perf_counter()
        try:
            result = limited(call, self.limits[index] if has_limit else _SMALL_LIMIT, DEEP)
        except Rejected as error:
            if has_limit and not error.args:
                raise _Overrun(index, describe(), error) from None
            raise
        wall = time.perf_counter() - wall_start
        cpu = time.process_time() - cpu_start

        # A busy machine lengthens the wall-clock time, and a coarse CPU clock shows 0 or too much.
        self.times.append(cpu if 0 < cpu < wall else wall)
        return result


_trials: list[_Trial] = []  # The current trial, if there is one.


def timed(
    call: Callable[[], Any],
    seconds: float,
    depth: int,
    size: Callable[[], int],
    describe: Callable[[], str],
) -> Any:
    """Like `limited`, except that `grows` chooses the limit in the tests that it decorates."""
    if _trials:
        return _trials[-1].run(call, describe)
    return limited(call, seconds, depth, size())


class _Growth:
    """Runs a test's body on inputs of several sizes."""

    def __init__(self, body: Callable[[Random, int], None], rule: Complexity, unit: str) -> None:
        self.body, self.rule, self.unit = body, rule, unit
        self.seed = 0

    def check(self, small: int, large: int) -> None:
        """Raises a failure only if a second attempt confirms it."""
        if self._attempt(small, large) and (confirmed := self._attempt(small, large)):
            report(str(confirmed), kind="work_limit")
            raise confirmed

    def _attempt(self, small: int, large: int) -> AssertionError | None:
        work = self.rule.work
        costs = self._costs(small)
        if 0 in costs:
            return None  # The clock is too coarse for the small inputs, so they predict nothing.

        while sum(costs) * work(large) > _BUDGET and large // 2 >= _MIN_RATIO * small:
            large //= 2
        limits = [max(_MIN_LIMIT, _SLACK * cost * work(large)) for cost in costs]

        try:
            self._times(large, limits)
        except _Overrun as overrun:
            cost = costs[overrun.index]
            failure = AssertionError(
                "The time grows too fast.\n"
                f"{small:>9,} {self.unit}: {_milliseconds(cost * work(small))}\n"
                f"{large:>9,} {self.unit}: over {_milliseconds(limits[overrun.index])}\n"
                f"{self.rule.name} would take about {_milliseconds(cost * work(large))}.\n"
                f"input: {overrun.call}"
            )
            # The context shows where the code was stopped.
            failure.__context__, failure.__suppress_context__ = overrun.stopped, True
            return failure
        return None

    def _costs(self, small: int) -> list[float]:
        """Returns each call's median time for one unit of work."""
        # No two inputs are the same, because a cache or the branch predictor would remember them.
        samples = [
            [seconds / self.rule.work(size) for seconds in self._times(size, [])]
            for size in range(small, small + _SAMPLES)
        ]
        return [sorted(costs)[_SAMPLES // 2] for costs in zip(*samples)]

    def _times(self, size: int, limits: Sequence[float]) -> list[float]:
        self.seed += 1
        trial = _Trial(limits)
        _trials.append(trial)
        gc.disable()  # A collection takes longer the more objects there are, the test's included.
        try:
            self.body(Random(self.seed), size)
        finally:
            gc.enable()
            _trials.pop()

        if not trial.times:
            raise AssertionError("a test with `grows` must call `check`")
        return trial.times


def _milliseconds(seconds: float) -> str:
    value = max(seconds * 1000, 0.001)
    return f"{value:,.0f} ms" if value >= 9.9 else f"{value:.2g} ms"


def grows(rule: Complexity, small: int, large: int, unit: str) -> Callable[..., Any]:
    """Decorates a `test(self, rng, size)`, which builds inputs of that size and calls `check`.

    The test runs with several sizes from `small` to `large`, and must make the same calls each
    time. It fails if a call's time grows much faster than `rule`. `unit` is what the size counts.
    """

    def decorate(test: Callable[[Any, Random, int], None]) -> Callable[[Any], None]:
        @wraps(test)
        def run(self: Any) -> None:
            growth = _Growth(partial(test, self), rule, unit)
            if small // _SCALE_DOWN >= _SMALLEST:
                growth.check(small // _SCALE_DOWN, large // _SCALE_DOWN)
            growth.check(small, large)

        return run

    return decorate
