"""Runs the learner's code with a CPU time limit and a large stack, and reports its errors."""

from __future__ import annotations

import os
import sys
import threading
import time
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from functools import wraps
from traceback import walk_tb
from types import FrameType
from typing import Any

from practice_events import begin_test, report
from practice_results import Rejected, show

__unittest = __tracebackhide__ = True  # unittest and pytest omit this file from tracebacks.

TOO_SLOW = "exceeded the CPU time limit (an infinite loop, or too slow)"
_SMALL_STACK = "Recursion is limited more than usual on this machine, so your code may be correct."
_LIBRARY = os.path.dirname(threading.__file__) + os.sep
_SHALLOW, DEEP = 5_000, 500_000  # Recursion limits.
# Correct answers differ a hundredfold in their time per element, so a large input gets this many
# seconds for each one, up to the maximum.
_PER_ELEMENT, _MAX_FOR_SIZE = 0.000_1, 3


class _State:
    """What changes while the tests run. The module doesn't, so `grade` notices any write to it."""

    running: tuple[float, FrameType] | None = None  # The current call's deadline and frame.
    stack_size = 8 << 20  # The stack of the current test. This is typical for a main thread.
    has_full_stack = False
    has_spent_extra_time = False  # Only one call in a run may time out with a raised limit.


_state = _State()


def _debugging() -> bool:
    monitoring = getattr(sys, "monitoring", None)
    return bool(sys.gettrace() or "pydevd" in sys.modules or monitoring and monitoring.get_tool(0))


def limited(function: Callable[[], Any], seconds: float, depth: int = 0, size: int = 0) -> Any:
    """Calls `function` with a CPU time limit, and lets it recurse to at least `depth`.

    The limit is `seconds`, or more if the input's `size` is large.
    """
    # A low limit for small inputs reports infinite recursion well before the time is up.
    depth = min(DEEP, max(depth, DEEP if seconds >= 1 else _SHALLOW))
    if sys.version_info < (3, 11):  # In these versions, every Python call uses the C stack.
        depth = min(depth, _state.stack_size // 1024)
    previous = sys.getrecursionlimit()
    sys.setrecursionlimit(depth)
    limit = seconds
    if not _state.has_spent_extra_time:
        limit = max(seconds, min(size * _PER_ELEMENT, _MAX_FOR_SIZE))
    deadline, outer_call = time.process_time() + limit, _state.running
    try:
        _state.running = deadline, sys._getframe()
        result = function()
    finally:
        _state.running = outer_call
        sys.setrecursionlimit(previous)
        if limit > seconds and time.process_time() > deadline:
            _state.has_spent_extra_time = True
    if time.process_time() > deadline and not _debugging():
        raise Rejected
    return result


def _raise_c_recursion_limit() -> bool:
    """Lets this thread recurse through `@cache` or `map` as deeply as its stack allows.

    Python 3.12 and 3.13 have a separate, fixed limit for calls through C code. Its counter is in
    the thread state, and it is the only field there that `Py_LeaveRecursiveCall` increments.
    Returns whether the limit is out of the way.
    """
    if sys.version_info[:2] not in ((3, 12), (3, 13)):
        return True
    with suppress(ImportError, AttributeError):  # Python can be built without ctypes.
        import ctypes

        state = ctypes.PYFUNCTYPE(ctypes.c_void_p)(("PyThreadState_Get", ctypes.pythonapi))()
        fields = (ctypes.c_int * 24).from_address(state)
        before = fields[:]
        ctypes.pythonapi.Py_LeaveRecursiveCall()
        after = fields[:]
        counters = [i for i in range(len(fields)) if after[i] == before[i] + 1]
        if len(counters) == 1:
            fields[counters[0]] = max(after[counters[0]], _state.stack_size // 512)
            return True
    return False


def _stack_sizes() -> list[int]:
    """Returns the stack sizes to try, largest first. Windows allows less than 256 MiB."""
    sizes = [mib << 20 for mib in (1024, 255, 64, 16)]
    if sys.platform != "win32":
        import resource

        for kind in (resource.RLIMIT_AS, resource.RLIMIT_DATA):
            limit = resource.getrlimit(kind)[0]
            if limit != resource.RLIM_INFINITY:  # Leave most of the memory for the heap.
                sizes = [size for size in sizes if size <= limit // 4]
    return sizes


def _start_with_a_large_stack(work: Callable[[], None]) -> threading.Thread | None:
    """Starts `work` on a new thread. Returns None if this machine doesn't allow that."""

    def run(size: int) -> None:
        _state.stack_size = size
        threading.stack_size(0)  # The answer's own threads get the default.
        _state.has_full_stack = _raise_c_recursion_limit() and size >= 64 << 20
        work()

    for size in _stack_sizes():
        with suppress(RuntimeError, ValueError, OverflowError, MemoryError):
            threading.stack_size(size)
            worker = threading.Thread(target=run, args=[size], daemon=True)
            worker.start()
            return worker
    return None


def _watch(worker: threading.Thread) -> None:
    """Waits for `worker`, and interrupts each call that runs out of time."""
    while worker.is_alive():
        call = _state.running
        if call and time.process_time() > call[0] and not call[1].f_trace:
            # Without ctypes, a slow call only fails once it returns.
            with suppress(ImportError, AttributeError):
                import ctypes  # Slow to import, and rarely needed.

                if call is _state.running:
                    interrupt = ctypes.pythonapi.PyThreadState_SetAsyncExc
                    interrupt(ctypes.c_ulong(worker.ident or 0), ctypes.py_object(Rejected))
        worker.join(0.05)


def _print_failed_call(error: BaseException, test_file: str) -> None:
    """Prints the call into the answer that raised `error`, because a traceback omits arguments."""
    answer = os.path.basename(test_file).removeprefix("test_")
    for frame, _ in walk_tb(error.__traceback__):
        code, values = frame.f_code, frame.f_locals
        if os.path.basename(code.co_filename) == answer:
            names = code.co_varnames[: code.co_argcount + code.co_kwonlyargcount]
            args = ", ".join(f"{name}={show(values[name])}" for name in names if name != "self")
            print(f"the call, with its arguments at the time of the error: {code.co_name}({args})")
            return


def _explain(error: Rejected) -> str:
    """Reports why a call was rejected, and returns the reason."""
    if not error.args:
        # After an infinite loop, each of the remaining tests would use up its time too.
        report(TOO_SLOW, kind="cpu_limit", ends_run=True)
        return TOO_SLOW

    if error.kind:
        report(str(error), kind=error.kind)
    return str(error)


def supervised(test: Callable[[Any], None]) -> Callable[[Any], None]:
    """Runs a test on a thread with a large stack, and interrupts calls that run out of time."""

    @wraps(test)
    def run(self: Any) -> None:
        if _debugging():
            return test(self)
        begin_test(self._testMethodName)
        # The test has only passed once it has returned, whatever its thread claims.
        errors: list[BaseException] = [AssertionError("the test ended early")]

        def work() -> None:
            try:
                test(self)
                errors.clear()
            except Rejected as error:
                failure = AssertionError(_explain(error))
                failure.__context__, failure.__suppress_context__ = error, True
                errors.append(failure)
            except BaseException as error:
                errors.append(error)
                if not isinstance(error, (AssertionError, NotImplementedError)):
                    with suppress(Exception):  # The answer's `__repr__` may fail too.
                        body = getattr(test, "__wrapped__", test)
                        _print_failed_call(error, body.__code__.co_filename)

        if worker := _start_with_a_large_stack(work):
            _watch(worker)
        else:
            work()
        if errors:
            raise errors.pop()

    return run


def attempt(function: Callable[[], Any], describe: Callable[[str, bool], str]) -> Any:
    """Turns an error into a failure that shows the input, with the error as its cause.

    `describe(outcome, timed_out)` returns the message, given the text that says what happened.
    """
    try:
        return function()
    except NotImplementedError:
        raise
    except Rejected as error:
        raise AssertionError(describe(_explain(error), not error.args)) from None
    except (Exception, SystemExit) as error:
        frames, entry = deque[Any](maxlen=8), error.__traceback__
        while entry:
            is_library = entry.tb_frame.f_code.co_filename.startswith(_LIBRARY)
            if not is_library and "__tracebackhide__" not in entry.tb_frame.f_globals:
                frames.append(entry)
            entry = entry.tb_next
        # The error's own text differs between Python versions, so only the cause includes it.
        cause = error.with_traceback(frames[0] if frames else None)
        outcome = f"raised {type(error).__name__}"
        if isinstance(error, RecursionError) and not _state.has_full_stack:
            outcome += f"\n{_SMALL_STACK}"
        raise AssertionError(describe(outcome, False)) from cause
