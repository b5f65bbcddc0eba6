"""A deterministic thread scheduler for the tests. You don't need to read or import it.

Importing this module patches `threading`. Inside `explore`, only one thread runs at a time, and a
seeded generator decides when to switch. The scheduler knows what each thread is waiting for, so it
detects a deadlock without a timeout. Threads outside `explore` behave as usual.
"""

from __future__ import annotations

import _thread
import ast
import inspect
import linecache
import queue
import random
import sys
import threading
import time
import traceback
from collections.abc import Callable, Iterator
from functools import cache, partial
from itertools import product
from types import FrameType, ModuleType, TracebackType
from typing import Any

from practice_results import Stuck, mismatch

__unittest = __tracebackhide__ = True  # unittest and pytest omit this file from tracebacks.

_MAX_STEPS = 20_000
_MAX_RACES = 200
_POLLS_PER_TURN = 32
_start, _join, _is_alive = threading.Thread.start, threading.Thread.join, threading.Thread.is_alive
_sleep = time.sleep
_local = threading.local()


def _closed_gate() -> _thread.LockType:
    gate = _thread.allocate_lock()
    gate.acquire()
    return gate


@cache
def _switch_points(answer: ModuleType) -> set[int]:
    """Returns the lines where statements start, if every version of Python traces them alike."""
    irregular = (ast.With, ast.While, ast.For, ast.Try, ast.Pass, ast.Break, ast.Continue)
    nodes = ast.walk(ast.parse(inspect.getsource(answer)))
    return {n.lineno for n in nodes if isinstance(n, ast.stmt) and not isinstance(n, irregular)}


class _Schedule:
    """One run of a scenario. The runnable thread with the highest priority always goes next."""

    def __init__(self, seed: int, answer: ModuleType, polling: bool) -> None:
        self.rng, self.polling = random.Random(seed), polling
        self.answer, self.switch_points = answer.__file__, _switch_points(answer)
        self.change_rate = (0.0, 0.05, 0.2, 0.2)[seed % 4]
        self.threads: list[_Managed] = []
        self.settling: _Managed | None = None
        self.steps, self.uses_time = 0, False
        self.error: BaseException | None = None
        self.over = _closed_gate()
        self.started = 0
        self.stalled: _Managed | None = None  # See `with_stalls`.
        self.should_stall: Callable[[_Managed], bool] = lambda thread: False
        self.interruption = ""  # Where `races` or `with_stalls` suspended a thread.

    def run(self, scenario: Callable[[], None]) -> None:
        has_returned = False

        def run_scenario() -> None:
            nonlocal has_returned
            scenario()
            has_returned = True

        _Managed(self, threading.Thread(target=run_scenario), is_test=True).turn.release()
        self.over.acquire()
        if self.error:
            if self.interruption and not isinstance(self.error, NotImplementedError):
                print(f"The scheduler switched to another thread {self.interruption}")
            raise self.error
        assert has_returned, "the test ended early"

    def quote(self, line: int) -> str:
        return f"line {line}: {linecache.getline(self.answer or '', line).strip()}"

    def demote(self, thread: _Managed) -> None:
        """Gives a thread the lowest priority, unless it has exited."""
        self.threads.sort(key=lambda other: other is thread)

    def fail(self, error: BaseException) -> None:
        """Ends the run. Its threads are daemons, and they stay suspended."""
        self.error = error
        self.over.release()
        _closed_gate().acquire()

    def fail_as_stuck(self, message: str, threads: list[int]) -> None:
        """Ends the run with an error that points to the answer's line in one of these threads."""
        frames = sys._current_frames()
        places = [
            TracebackType(None, frame, frame.f_lasti, line)
            for thread in threads
            for frame, line in traceback.walk_stack(frames.get(thread))
            if line and frame.f_code.co_filename == self.answer
        ]
        self.fail(Stuck(message).with_traceback(places[0] if places else None))

    def blocked_threads(self) -> list[int]:
        """Returns the threads' IDs. One that is waiting for its own lock explains the others."""
        threads = sorted(self.threads, key=lambda thread: not thread.waits_for_itself())
        return [thread.ident for thread in threads]

    def count_step(self) -> None:
        self.steps += 1
        if self.steps > _MAX_STEPS:
            message = "a thread never blocks or exits (busy waiting or an endless loop)"
            self.fail_as_stuck(message, [threading.get_ident()])

    def pick(self) -> _Managed:
        if self.stalled:
            self.demote(self.stalled)
        for thread in self.threads:
            if thread.can_run() and not thread.is_held():
                return thread
        if self.settling is None:
            if timed := [thread for thread in self.threads if thread.can_time_out]:
                return self.rng.choice(timed)
            message = f"deadlock: every thread is blocked{self.describe()}"
            self.fail_as_stuck(message, self.blocked_threads())
        assert self.settling
        return self.settling

    def describe(self) -> str:
        """Prints where the answer's threads are blocked, and returns where the test is."""
        frames, places, note = sys._current_frames(), set(), ""
        for thread in self.threads:
            stack = traceback.extract_stack(frames[thread.ident])
            # A condition's waiter sleeps on a private lock, whose holder is of no interest.
            is_waiter = any(f.name == "wait" for f in stack)
            for line in [f.lineno or 0 for f in stack if f.filename == self.answer][-1:]:
                places.add((line, "" if is_waiter else thread.describe_holder()))
            for frame in stack if thread.is_test else []:
                if frame.name.startswith("test_"):
                    note = f"\nthe test is at: {frame.line}"
        for line, holder in sorted(places):
            print(f"A thread is blocked at {self.quote(line)}{holder}")
        if self.uses_time:
            note += "\nTime stands still in these tests, so timeouts and sleeps never end."
        return note


class _Managed:
    """The scheduler's record of one thread."""

    def __init__(self, schedule: _Schedule, thread: threading.Thread, is_test: bool) -> None:
        self.schedule, self.is_test, self.done = schedule, is_test, False
        self.can_run: Callable[[], bool] = lambda: True
        self.can_time_out = False
        self.is_held: Callable[[], bool] = lambda: False  # See `races`.
        self.switches = self.polls = self.line = 0
        self.is_mid_statement = False
        self.wanted: _Lock | None = None
        schedule.started += 1
        self.number = schedule.started
        self.turn, self.body = _closed_gate(), thread.run
        schedule.threads.append(self)
        self.change_priority()
        vars(thread).update(run=self.run, managed=self)
        thread.daemon = True
        parent, _local.me = _me(), None  # `start` has to wait for the real thread.
        _start(thread)
        _local.me, self.ident = parent, thread.ident or 0

    def place(self) -> str:
        where = "in the middle of" if self.is_mid_statement else "at"
        return f"{where} {self.schedule.quote(self.line)}"

    def waits_for_itself(self) -> bool:
        """Whether it wants a lock that it acquired on another line, unlike a condition's waiter."""
        if not (self.wanted and self.wanted.holder):
            return False
        holder, line = self.wanted.holder
        return holder is self and line != self.line

    def describe_holder(self) -> str:
        if not (self.wanted and self.wanted.holder and self.wanted.locked()):
            return ""
        holder, line = self.wanted.holder
        if not line:
            return ""
        if holder is self:
            who = "The same thread"
        elif holder.done:
            who = "A thread that has exited"
        else:
            who = f"The thread that last ran line {holder.line}"
        return f"\n  {who} has held that lock since {self.schedule.quote(line)}"

    def change_priority(self) -> None:
        threads = self.schedule.threads
        threads.remove(self)
        threads.insert(int(self.schedule.rng.random() * (len(threads) + 1)), self)

    def run(self) -> None:
        self.turn.acquire()
        _local.me, schedule = self, self.schedule
        if sys.gettrace() is None:  # Leave a debugger in place.
            sys.settrace(self.trace)
        try:
            self.body()
        except BaseException as error:
            schedule.fail(error)
        if self.is_test:
            settle()
            if len(schedule.threads) > 1:
                schedule.describe()
                message = "thread leak: a thread is still blocked after the test"
                schedule.fail_as_stuck(message, schedule.blocked_threads())
        _local.me, self.done = None, True
        schedule.threads.remove(self)
        (schedule.over if self.is_test else schedule.pick().turn).release()

    def trace(self, frame: FrameType, event: str, arg: object) -> Any:
        if frame.f_code.co_filename != self.schedule.answer:
            return None
        # Python 3.12 inlines comprehensions, so their frames must not affect the schedule.
        points = set() if frame.f_code.co_name[0] == "<" else self.schedule.switch_points
        previous = 0

        def trace_line(frame: FrameType, event: str, arg: object) -> Any:
            nonlocal previous
            self.line, self.is_mid_statement, caller = frame.f_lineno, False, frame.f_back
            returns_value = event == "return" and arg is not None and points
            if event == "line" and frame.f_lineno != previous and frame.f_lineno in points:
                self.wait_until(lambda: True)
            elif returns_value and caller and caller.f_code.co_filename == self.schedule.answer:
                # The value can be stale by the time it is used, as in `self.n = self.count() + 1`.
                self.line, self.is_mid_statement = caller.f_lineno, True
                self.wait_until(lambda: True)
            else:
                self.schedule.count_step()
            previous = frame.f_lineno
            return trace_line

        return trace_line

    def count_poll(self) -> None:
        """Keeps a thread that spins on a lock from starving the thread that it is waiting for."""
        schedule = self.schedule
        self.polls += 1
        if schedule.polling and self.polls % _POLLS_PER_TURN == 0:
            schedule.demote(self)
            self.wait_until(lambda: schedule.settling is None)

    def wait_until(self, condition: Callable[[], bool], timed: bool = False) -> None:
        schedule = self.schedule
        schedule.uses_time |= timed and not schedule.polling
        self.can_time_out = timed and schedule.polling
        self.switches += 1
        schedule.count_step()
        if schedule.rng.random() < schedule.change_rate:
            self.change_priority()
        if not schedule.stalled and schedule.should_stall(self):
            schedule.stalled = self
            schedule.interruption = self.place()
        self.can_run = condition
        chosen = schedule.pick()
        if chosen is not self:
            if self.line and self.is_held():
                schedule.interruption = self.place()
            chosen.turn.release()
            self.turn.acquire()


def _me() -> _Managed | None:
    return getattr(_local, "me", None)


class _Lock:
    """Conditions, events, semaphores and queues are all built on this lock."""

    def __init__(self) -> None:
        self._real = _thread.allocate_lock()
        self.holder: tuple[_Managed, int] | None = None  # Who acquired it last, and at which line.

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if me := _me():
            me.count_poll()
            waits = blocking and timeout != 0
            me.wanted = self
            me.wait_until(lambda: not (waits and self._real.locked()), timed=timeout > 0)
            me.wanted = None
            if acquired := self._real.acquire(False):
                self.holder = me, me.line
            return acquired
        return self._real.acquire(blocking, timeout)

    __enter__ = acquire

    def __exit__(self, *error: object) -> None:
        self._real.release()

    def __getattr__(self, name: str) -> Any:
        return getattr(self._real, name)


def _managed_start(thread: threading.Thread) -> None:
    me = _me()
    if me and thread.ident is None:
        _Managed(me.schedule, thread, is_test=False)
    else:
        _start(thread)


def _managed_join(thread: threading.Thread, timeout: float | None = None) -> None:
    if "managed" not in vars(thread):
        _join(thread, timeout)
    elif me := _me():
        me.wait_until(lambda: timeout == 0 or not thread.is_alive())


def _managed_is_alive(thread: threading.Thread) -> bool:
    return not vars(thread)["managed"].done if "managed" in vars(thread) else _is_alive(thread)


def _managed_sleep(seconds: float) -> None:
    if me := _me():
        me.count_poll()
        me.wait_until(lambda: seconds <= 0, timed=seconds > 0)
    else:
        _sleep(seconds)


vars(threading).update(Lock=_Lock, _allocate_lock=_Lock, _CRLock=None)
vars(queue).update(SimpleQueue=vars(queue)["_PySimpleQueue"])
vars(time).update(sleep=_managed_sleep)
for _name in ("start", "join", "is_alive"):
    setattr(threading.Thread, _name, globals()[f"_managed_{_name}"])


def settle() -> None:
    """Lets the other threads run until each of them is blocked or has exited."""
    me = _me()
    assert me and me.is_test
    me.schedule.settling = me
    me.wait_until(lambda: False)
    me.schedule.settling = None


def pause(until: Callable[[], bool] = lambda: True) -> None:
    """Lets other threads run, as a slow call would, and returns once `until()` is true."""
    if me := _me():
        me.wait_until(until)


def uninterrupted(function: Callable[..., Any], *args: Any) -> Any:
    """Makes a call that doesn't race with anything, without the cost of tracing its statements."""
    me, trace = _me(), sys.gettrace()
    assert me and me.is_test
    me.schedule.steps = 0
    if trace == me.trace:
        sys.settrace(None)
    try:
        return function(*args)
    finally:
        sys.settrace(trace)


def concurrently(*functions: Callable[[], Any]) -> list[Any]:
    """Calls each function on its own thread, and returns the results."""
    return [result() for result in list(map(_spawn, functions))]


def _spawn(function: Callable[[], Any]) -> Callable[[], Any]:
    """Starts a thread, and returns a function that waits for its result."""
    results: list[Any] = []
    threading.Thread(target=lambda: results.append(function())).start()

    def result() -> Any:
        pause(lambda: bool(results))
        return results[0]

    return result


def races() -> Iterator[Callable[..., list[Any]]]:
    """Interrupts one call with another at every possible point. Use it inside `explore`:

        for race in races():
            cache = Cache()
            value, _ = race(cache.get, cache.clear)

    Each round suspends the first call one statement later, until the second has returned or is
    blocked. A lock that covers too little is found this way with a single schedule.
    """
    was_interrupted = False

    def race(point: int, first: Callable[[], Any], second: Callable[[], Any]) -> list[Any]:
        nonlocal was_interrupted
        holding, held = True, []

        def run_first() -> Any:
            me = _me()
            assert me
            me.schedule.steps, me.schedule.interruption = 0, ""
            me.is_held = lambda: holding and me.switches == point
            held.append(me)
            return first()

        results = [_spawn(run_first)]
        settle()
        was_interrupted = held[0].is_held()
        results.append(_spawn(second))
        settle()
        holding = False
        return [result() for result in results]

    for point in range(1, _MAX_RACES):
        yield partial(race, point)
        if not was_interrupted:
            return


def check_atomic(
    situation: str,
    create: Callable[[], Any],
    calls: dict[str, Callable[[Any], Any]],
    describe_state: Callable[[Any], str],
) -> None:
    """Races every pair of calls on a new object, and expects what one of their two orders gives.

    No call may have to wait for another one. Use it inside `explore`.
    """

    def outcome(names: tuple[str, ...], run: Callable[..., list[Any]]) -> str:
        subject = uninterrupted(create)
        first, second = run(*[partial(calls[name], subject) for name in names])
        return f"A: {first}; B: {second}; then {uninterrupted(describe_state, subject)}"

    for names in product(calls, repeat=2):
        allowed = {
            outcome(names, lambda a, b: [a(), b()]),
            outcome(names, lambda a, b: [b(), a()][::-1]),
        }
        for race in races():
            if (actual := outcome(names, race)) not in allowed:
                what = f"{situation}, thread A {names[0]} while thread B {names[1]}"
                raise AssertionError(mismatch(what, "\n      or: ".join(sorted(allowed)), actual))


def explore(
    scenario: Callable[[], None], answer: ModuleType, schedules: int, polling: bool = False
) -> None:
    """Runs `scenario` under several schedules, switching threads between statements of `answer`.

    An exception that escapes from any thread is raised here. With `polling`, a thread may spin on a
    lock, and a sleep or a timed wait ends when no thread can run. Otherwise, it never ends.
    """
    for seed in range(schedules):
        _Schedule(seed, answer, polling).run(scenario)


def explored(answer: ModuleType, schedules: int, polling: bool = False) -> Callable[..., Any]:
    """Returns a decorator that runs a test method inside `explore`."""
    return lambda test: lambda self: explore(partial(test, self), answer, schedules, polling)


def with_stalls(answer: ModuleType) -> Callable[..., Any]:
    """Like `explored`, but runs the test once for each thread and each statement that it reaches.

    From that statement on, the thread runs only when no other can. This finds races between the
    answer's own threads, which `races` can't interrupt. Keep the scenario small.
    """

    def sweep(scenario: Callable[[], None]) -> None:
        tried: set[tuple[int, int, bool]] = set()

        def is_untried(thread: _Managed) -> bool:
            place = thread.number, thread.line, thread.is_mid_statement
            if thread.is_test or not thread.line or place in tried:
                return False
            tried.add(place)
            return True

        for _ in range(_MAX_RACES):
            schedule = _Schedule(0, answer, polling=False)
            schedule.should_stall = is_untried
            schedule.run(scenario)
            if not schedule.stalled:
                return

    return lambda test: lambda self: sweep(partial(test, self))
