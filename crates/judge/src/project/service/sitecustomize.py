"""Makes a service print the stacks of its threads and asyncio tasks on SIGURG.

Python imports this module at startup, because backlings puts it on PYTHONPATH during
a stage's tests. The format is that of faulthandler, which can't show tasks.
"""

from __future__ import annotations

import os
import signal
import sys
from types import FrameType

MAX_FRAMES = 100

# The parameters through which WSGI and ASGI pass a request.
REQUEST_VARIABLES = {"environ", "receive"}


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


def is_connection(value: object) -> bool:
    import socket

    # isinstance would evaluate proxies, such as Flask's `request`.
    if type(value) is not socket.socket:
        return type(value).__name__ in ("StreamReader", "StreamWriter")
    try:
        value.getpeername()
    except OSError:
        return False
    return True


def has_connection(frame: FrameType) -> bool:
    variables = dict(frame.f_locals)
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
    import threading

    others = sys._current_frames()
    del others[threading.get_ident()]
    main = describe("Main thread", thread_frames(interrupted))
    return [main, *(describe("Thread", thread_frames(it)) for it in others.values())]


def describe_tasks() -> list[str]:
    import gc
    import traceback

    asyncio = sys.modules.get("asyncio")
    if asyncio is None:
        return []

    texts = []
    # all_tasks omits the tasks that failed, whose exceptions may never be logged.
    for task in gc.get_objects():
        if type(task) is not asyncio.Task or task.cancelled():
            continue
        coroutine = task.get_coro()
        if task.done():
            if error := task.exception():
                lines = traceback.format_exception(None, error, error.__traceback__)
                texts.append("".join(lines))
        elif not getattr(coroutine, "cr_running", False):
            texts.append(describe("Task", coroutine_frames(coroutine)))
    return texts


def print_stacks(_number: int, interrupted: FrameType | None) -> None:
    # Modules are imported only now, so that they don't slow down every start.
    import contextlib

    # An exception would be raised in the code that the signal interrupted.
    with contextlib.suppress(Exception):
        texts = describe_threads(interrupted) + describe_tasks()
        distinct = "".join(dict.fromkeys(texts))
        os.write(2, f"\n{distinct}".encode(errors="replace"))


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
import_shadowed_module()
