"""Makes a service print the stacks of its threads and asyncio tasks on SIGURG.

Python imports this module at startup, because backlings puts it on PYTHONPATH during
a stage's tests. The format is that of faulthandler, which can't show tasks.

A test that is only slow also asks for the stacks, and may still pass. So the handler
leaves the service as it was, and imports nothing, because it may interrupt an import.
"""

from __future__ import annotations

import _thread
import gc
import os
import signal
import sys
from types import FrameType

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

MAX_FRAMES = 100

# The flag of a function's code, whose `f_locals` is a copy before Python 3.13.
CO_OPTIMIZED = 1

# While this file exists, it receives the stacks, so that they stay out of the log.
STACKS_FILE = os.environ.get("BACKLINGS_STACKS_FILE", "")

# The parameters through which WSGI and ASGI pass a request.
REQUEST_VARIABLES = {"environ", "receive"}

requests_for_stacks = 0


def thread_frames(frame: FrameType | None) -> list[FrameType]:
    frames: list[FrameType] = []
    while frame is not None and len(frames) < MAX_FRAMES:
        frames.append(frame)
        frame = frame.f_back
    return frames


def coroutine_frames(coroutine: object) -> list[FrameType]:
    frames: list[FrameType] = []
    while frame := getattr(coroutine, "cr_frame", None):
        frames.insert(0, frame)
        coroutine = getattr(coroutine, "cr_await", None)
    return frames[:MAX_FRAMES]


def is_connection(value: Any) -> bool:
    # isinstance would evaluate proxies, such as Flask's `request`.
    if type(value) is not getattr(sys.modules.get("socket"), "socket", None):
        return type(value).__name__ in ("StreamReader", "StreamWriter")
    try:
        value.getpeername()
    except OSError:
        return False
    return True


def local_variables(frame: FrameType) -> dict[str, Any]:
    snapshot = frame.f_locals
    variables = dict(snapshot)
    # The frame keeps this copy, which would keep a discarded socket open.
    if type(snapshot) is dict and frame.f_code.co_flags & CO_OPTIMIZED:
        snapshot.clear()
    return variables


def has_connection(frame: FrameType) -> bool:
    variables = local_variables(frame)
    if frame.f_code.co_name != "<module>" and REQUEST_VARIABLES & variables.keys():
        return True

    attributes = getattr(variables.get("self"), "__dict__", {})
    return any(map(is_connection, [*variables.values(), *attributes.values()]))


def describe(name: str, frames: list[FrameType]) -> str:
    role = " with a connection" if any(map(has_connection, frames)) else ""
    text = f"{name}{role} (most recent call first):\n"
    for frame in frames:
        code = frame.f_code
        # Some instructions, such as a loop's jump, have no line.
        line = frame.f_lineno or code.co_firstlineno
        text += f'  File "{code.co_filename}", line {line} in {code.co_name}\n'
    return text


def describe_threads(interrupted: FrameType | None) -> list[str]:
    others = sys._current_frames()
    del others[_thread.get_ident()]
    main = describe("Main thread", thread_frames(interrupted))
    return [main, *(describe("Thread", thread_frames(it)) for it in others.values())]


def describe_tasks() -> list[str]:
    asyncio, traceback = sys.modules.get("asyncio"), sys.modules.get("traceback")
    if asyncio is None or traceback is None:
        return []

    texts = []
    # all_tasks omits the tasks that failed, whose exceptions may never be logged.
    for task in gc.get_objects():
        if type(task) is not asyncio.Task or task.cancelled():
            continue
        coroutine = task.get_coro()
        if task.done():
            # Calling `exception()` would keep asyncio from logging the error.
            if error := task._exception:
                lines = traceback.format_exception(None, error, error.__traceback__)
                texts.append("".join(lines))
        elif not getattr(coroutine, "cr_running", False):
            texts.append(describe("Task", coroutine_frames(coroutine)))
    return texts


def write(text: str) -> None:
    data = text.encode(errors="replace")
    try:
        file = os.open(STACKS_FILE, os.O_WRONLY | os.O_APPEND)
    except FileNotFoundError:
        os.write(2, data)
        return

    try:
        os.write(file, data)
    finally:
        os.close(file)


def print_stacks(_number: int, interrupted: FrameType | None) -> None:
    global requests_for_stacks
    requests_for_stacks += 1

    # An exception would be raised in the code that the signal interrupted.
    try:
        texts = describe_threads(interrupted) + describe_tasks()
        write("\n" + "".join(dict.fromkeys(texts)))
    except Exception:
        return


def pause(pause_until_any_signal: Any = signal.pause) -> None:
    """Replaces `signal.pause`, after which a service usually shuts down."""
    while True:
        earlier_requests = requests_for_stacks
        pause_until_any_signal()
        if requests_for_stacks == earlier_requests:
            return


def import_shadowed_module() -> None:
    """Run the installation's own sitecustomize, on which Homebrew's Python relies."""
    directory = os.path.dirname(__file__)
    sys.path[:] = [path for path in sys.path if path != directory]
    this_module = sys.modules.pop(__name__)
    try:
        __import__(__name__)
    except ImportError:
        sys.modules[__name__] = this_module


signal.signal(signal.SIGURG, print_stacks)
if STACKS_FILE:
    signal.pause = pause
import_shadowed_module()
