"""Runs one unittest file and reports each step to the judge as a line of JSON.

Arguments: the exercise's directory, the learner's file, the test file and, optionally, `contains`,
`exact` or `except` followed by a filter. `events.rs` reads the events.

If BACKLINGS_STOP_AFTER is set, a test that runs for that many seconds fails with its stack.
If BACKLINGS_GUARD is set, the answer is untrusted, and that directory has the modules that guard it.
"""

from __future__ import annotations

import _thread
import ast
import codecs
import gc
import importlib
import io
import json
import linecache
import os
import re
import site
import sys
import time
import traceback
import unittest
import warnings
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import cached_property
from importlib.machinery import PathFinder
from types import CoroutineType, FrameType
from typing import Any

DIRECTORY, ANSWER, TESTS, *FILTER = sys.argv[1:]
STOP_AFTER = os.environ.get("BACKLINGS_STOP_AFTER")
HELPER = "practice.py"
MAX_TEXT = 32_000
MAX_FRAMES = 4
MAX_NOTES = 4
DEFINITIONS = (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef)
WRONG_ARGUMENTS = r"(\w+)\(\) (takes|missing|got) "

Frame = tuple[str, int, str]  # A file, a line and a function.

# Only events go to the original stdout. Anything else that writes there ends up on stderr.
EVENTS = os.fdopen(os.dup(1), "wb")
os.dup2(2, 1)


def send(event: str, **fields: object) -> None:
    line = json.dumps({"event": event, **fields}, ensure_ascii=False) + "\n"
    EVENTS.write(line.encode("utf-8", "replace"))
    EVENTS.flush()


class Output(io.BufferedIOBase):
    """Sends what the code prints. The first writes aren't buffered, so a crash can't lose them."""

    name = "<stdout>"

    def __init__(self) -> None:
        self.pending = bytearray()
        self.decoder = codecs.getincrementaldecoder("utf-8")("replace")
        self.writes = 0
        self.has_printed = False

    def writable(self) -> bool:
        return True

    def fileno(self) -> int:
        return 1

    def close(self) -> None:
        """Stays open, because a discarded wrapper around `sys.stdout.buffer` would close it."""

    def write(self, data: Any) -> int:
        self.pending += data
        self.writes += 1
        self.has_printed = True
        if self.writes < 200 or len(self.pending) > 8192:
            self.flush()
        return len(data)

    def flush(self) -> None:
        data, self.pending = self.pending, bytearray()
        if data:
            text = self.decoder.decode(data)
            if len(text) > MAX_TEXT:
                text = f"{text[: MAX_TEXT // 2]} … {text[-MAX_TEXT // 2 :]}"
            send("output", text=text)


OUTPUT = Output()


def text_output() -> io.TextIOWrapper:
    stream: Any = OUTPUT
    return io.TextIOWrapper(stream, "utf-8", "backslashreplace", "\n", write_through=True)


def flush_output() -> None:
    """Sends everything that has been printed, even if the code has replaced `sys.stdout`."""
    with suppress(Exception):
        sys.stdout.flush()
    OUTPUT.flush()


def start_next_input() -> None:
    """Keeps what has been printed so far out of the next failure."""
    flush_output()
    if OUTPUT.has_printed:
        OUTPUT.has_printed = False
        send("next_input")


def load_helper() -> None:
    """Imports the helper, and reports each new input, so that a failure shows only its own output.

    The learner's directory isn't searched first yet, so none of their files can replace a module
    of the standard library that the helper uses.
    """

    def announced(check: Callable[..., Any]) -> Callable[..., Any]:
        def call(*args: Any, **options: Any) -> Any:
            start_next_input()
            return check(*args, **options)

        return call

    def with_own_output(load: Callable[[Any], Any]) -> Callable[[Any], Any]:
        def call(answer: Any) -> Any:
            module = load(answer)
            start_next_input()
            return module

        return call

    if os.path.exists(os.path.join(DIRECTORY, HELPER)):
        sys.path.append(DIRECTORY)
        for value in vars(importlib.import_module("practice")).values():
            if isinstance(value, type) and "check" in vars(value):
                setattr(value, "check", announced(vars(value)["check"]))  # noqa: B010
            # The first call loads the learner's file, whose top level may print too.
            if isinstance(value, type) and isinstance(vars(value).get("module"), cached_property):
                module = vars(value)["module"]
                module.func = with_own_output(module.func)
        sys.path.remove(DIRECTORY)


def load_guard() -> Any:
    """Starts the guard if there is one, and leaves no way to import it or to read its secrets."""
    directory = os.environ.pop("BACKLINGS_GUARD", None)
    if not directory:
        return None

    sys.path.insert(0, directory)
    start = importlib.import_module("guard").start
    sys.path.remove(directory)
    for name in os.listdir(directory):
        del sys.modules[name.removesuffix(".py")]
        os.remove(os.path.join(directory, name))
    return start(DIRECTORY, TESTS)


def copy_data_files() -> None:
    """Copies data files to the working directory, where `unittest` would also find them."""
    for directory, _, names in os.walk(DIRECTORY):
        for name in names:
            if not name.endswith(".py"):
                import shutil  # Slow to import, and rarely needed.

                target = os.path.relpath(directory, DIRECTORY)
                os.makedirs(target, exist_ok=True)
                shutil.copy(os.path.join(directory, name), target)


def shadowing_notes() -> list[str]:
    """Names the learner's modules that were imported instead of the standard library's."""
    library = [path for path in sys.path if path != DIRECTORY]
    notes = []
    for entry in sorted(os.listdir(DIRECTORY)):
        name = entry.removesuffix(".py")
        file = getattr(sys.modules.get(name), "__file__", None) or ""
        if file.startswith(DIRECTORY) and entry != ANSWER and PathFinder.find_spec(name, library):
            notes.append(f"Your {entry} shadows the standard library's {name}; try renaming it.")
    return notes


def exercise_frames(stack: Iterable[tuple[FrameType, int]]) -> list[Frame]:
    """Returns the frames in the exercise's files, without the helper's."""
    found: list[Frame] = []
    for frame, line in stack:
        code = frame.f_code
        if code.co_filename.startswith(DIRECTORY + os.sep):
            file = code.co_filename[len(DIRECTORY) + 1 :].replace(os.sep, "/")
            entry = (file, line or code.co_firstlineno, code.co_name)
            if "__unittest" not in frame.f_globals and found[-1:] != [entry]:
                found.append(entry)
    return found


def frames(error: BaseException) -> list[Frame]:
    return exercise_frames(traceback.walk_tb(error.__traceback__))


def own_frames(error: BaseException | None) -> list[Frame]:
    return [frame for frame in frames(error) if frame[0] != TESTS] if error else []


def source_line(file: str, line: int) -> str:
    return linecache.getline(os.path.join(DIRECTORY, file), line).strip()[:200]


def summarize(error: BaseException) -> str:
    # Indented code may precede the message, and notes may follow it.
    parts = traceback.format_exception_only(type(error), error)
    text = next(part for part in parts if not part.startswith(" ")).strip()[:500]
    if isinstance(error, ModuleNotFoundError):
        # Python 3.15 suggests a virtual environment, which wouldn't help.
        text = text.partition(". Site initialization is disabled")[0]
        text += " (only the standard library is available)"
    return text.replace(DIRECTORY + os.sep, "")


def format_traceback(error: BaseException) -> list[str]:
    lines = []
    for file, line, function in own_frames(error)[-MAX_FRAMES:]:
        lines += [f'  File "{file}", line {line}, in {function}', f"    {source_line(file, line)}"]
    return ["Traceback (most recent call last):", *lines] if lines else []


def trace(kind: str, summary: str, stack: list[Frame]) -> dict[str, object]:
    """Describes a failure's cause. The judge picks the innermost frame that is the learner's."""
    locations = [f"{file}:{line}" for file, line, _ in reversed(stack[-2 * MAX_FRAMES :])]
    return {"kind": kind, "summary": summary, "locations": locations}


def mismatched_definition(error: BaseException) -> list[Frame]:
    """Finds the function whose parameters don't match a test's call, which leaves no frame."""
    called = re.search(WRONG_ARGUMENTS, str(error)) if isinstance(error, TypeError) else None
    if not called:
        return []

    lines = enumerate(linecache.getlines(os.path.join(DIRECTORY, ANSWER)), 1)
    found = [(ANSWER, number, called[1]) for number, line in lines if f"def {called[1]}(" in line]
    return found if len(found) == 1 else []


def top_level_call(error: BaseException) -> list[Frame]:
    """Returns the frame of a statement such as `print(f(1))` that failed while the file loaded."""
    for file, line, function in own_frames(error)[:1]:
        if function == "<module>" and re.match(r"[\w.]+\(", source_line(file, line)):
            return [(file, line, function)]
    return []


def note_top_level_call(error: BaseException) -> None:
    for _, line, _ in top_level_call(error):
        note = (
            f"Line {line} runs when the tests load your file, so it fails them all. "
            'To try your own input, move it under `if __name__ == "__main__":`.'
        )
        send("notes", notes=[note])


def waiting_coroutine() -> list[Frame]:
    """Returns the stack of one of the learner's suspended coroutines, which no thread shows."""
    for coroutine in gc.get_objects():
        stack = []
        while type(coroutine) is CoroutineType and coroutine.cr_await and coroutine.cr_frame:
            stack.append((coroutine.cr_frame, coroutine.cr_frame.f_lineno))
            coroutine = coroutine.cr_await

        # The coroutine that the test awaits says more than the idle workers that it has started.
        found = exercise_frames(stack)
        if found and found[0][0] == TESTS and any(frame[0] == ANSWER for frame in found):
            return found
    return []


def describe(error: BaseException) -> dict[str, object]:
    """Describes a failure. Its message is the same on every version of Python."""
    raised: BaseException | None = error
    message = f"raised {type(error).__name__}"
    is_todo = isinstance(error, NotImplementedError)

    # A step has a description. Without one, the function is a placeholder that the tests replace.
    calls_placeholder = is_todo and not error.args and bool(top_level_call(error))
    if calls_placeholder:
        is_todo = False
    elif is_todo or isinstance(error, AssertionError) and not own_frames(error):
        message, raised = str(error), error.__cause__

    # After a timeout, the context shows where the learner's code was interrupted.
    places = own_frames(raised or error) or own_frames(error.__context__)
    details, cause = [], None
    if raised:
        summary = summarize(raised)
        if calls_placeholder:
            summary += f": `{places[-1][2]}` is only a placeholder outside the tests"
            places = top_level_call(error)
        details = [*format_traceback(raised), summary]
        cause = trace("error", summary, places or mismatched_definition(raised))
        note_top_level_call(raised)
    elif getattr(error.__context__, "is_hang", False):
        cause = trace("hang", "", places)
    elif "deadlock: " in message:
        cause = trace("hang", "", waiting_coroutine())

    if notes := shadowing_notes():
        send("notes", notes=notes)

    places = places or frames(error)
    return {
        "message": message[:MAX_TEXT],
        "is_todo": is_todo,
        "traceback": "\n".join(details),
        "location": "{}:{}".format(*places[-1]) if places else None,
        "trace": cause,
    }


def describe_call(frame: FrameType) -> str:
    """Shows a running call, with the values that its parameters have by now."""
    import reprlib  # Rarely needed.

    code, values = frame.f_code, frame.f_locals
    names = code.co_varnames[: code.co_argcount + code.co_kwonlyargcount]
    args = [f"{name}={reprlib.repr(values.get(name))}" for name in names if name != "self"]
    return f"{code.co_name}({', '.join(args)})"


def describe_hang() -> dict[str, object]:
    """Describes a thread that is in the learner's code. The message is the test's call into it."""
    answer = os.path.join(DIRECTORY, ANSWER)
    call, places = "", []
    for innermost in sys._current_frames().values():
        stack = list(traceback.walk_stack(innermost))[::-1]
        calls = [frame for frame, _ in stack if frame.f_code.co_filename == answer]
        if calls:
            call, places = describe_call(calls[0]), exercise_frames(stack)
            break

    cause = trace("hang", "", places or waiting_coroutine())
    return {"message": call, "is_todo": False, "traceback": "", "trace": cause}


def report_load_error(error: BaseException) -> None:
    if isinstance(error, SyntaxError):
        title = f"{type(error).__name__}: {error.msg}"
        location = f"{os.path.basename(error.filename or ANSWER)}:{error.lineno or 1}"
        lines = "".join(traceback.format_exception_only(type(error), error)).splitlines()
        code = [line for line in lines if line.startswith("    ")]
    else:
        title, code = summarize(error), format_traceback(error)
        location = "{}:{}".format(*own_frames(error)[-1]) if code else ANSWER
    code += shadowing_notes()
    note_top_level_call(error)
    send("load_error", title=title, location=location, code="\n".join(code)[:MAX_TEXT])


def redefinitions(body: list[ast.stmt]) -> Iterator[str]:
    """Describes each definition that a later one replaces before anything has used it."""
    unused: dict[str, int] = {}
    for node in body:
        # A property's setter uses the earlier definition in its decorator.
        evaluated = node.decorator_list if isinstance(node, DEFINITIONS) else [node]
        parts = [part for it in [*evaluated, *getattr(node, "bases", [])] for part in ast.walk(it)]
        for part in parts:
            if isinstance(part, ast.Name):
                unused.pop(part.id, None)
        if isinstance(node, DEFINITIONS):
            if line := unused.pop(node.name, None):
                place = f"{ANSWER}:{node.lineno}"
                yield f"{place} defines `{node.name}` again, which replaces the one on line {line}."
            if not any(ast.unparse(it).endswith(("overload", "register")) for it in parts):
                unused[node.name] = node.lineno
            yield from redefinitions(node.body)


def check_source() -> None:
    path = os.path.join(DIRECTORY, ANSWER)
    with open(path, "rb") as file:
        source = file.read()
    if b"\0" in source:
        raise SyntaxError("the file is not UTF-8 (is it UTF-16?); save it as UTF-8")
    compile(source, path, "exec", dont_inherit=True)
    send("notes", notes=list(redefinitions(ast.parse(source).body))[:MAX_NOTES])


def flatten(suite: unittest.TestSuite) -> Iterator[unittest.TestCase]:
    for test in suite:
        if isinstance(test, unittest.TestSuite):
            yield from flatten(test)
        else:
            yield test


def load_tests() -> dict[str, unittest.TestCase]:
    """Returns the tests by name, in the order they are written and without the disabled ones."""
    module = importlib.import_module(TESTS.removesuffix(".py"))

    def position(test: unittest.TestCase) -> list[int]:
        owners = ((module, type(test).__name__), (type(test), test._testMethodName))
        return [[*vars(owner), name].index(name) for owner, name in owners]

    tests: dict[str, unittest.TestCase] = {}
    for test in sorted(flatten(unittest.TestLoader().loadTestsFromModule(module)), key=position):
        name = test._testMethodName
        if not any(getattr(it, "__unittest_skip__", False) for it in (test, getattr(test, name))):
            tests[f"{name}.{type(test).__name__}" if name in tests else name] = test
    return tests


def is_selected(name: str) -> bool:
    if FILTER[:1] == ["exact"]:
        return FILTER[1] in (name, name.removeprefix("test_"))
    if FILTER[:1] == ["except"]:
        return name.removeprefix("test_") not in FILTER[1].split(",")
    return not FILTER or FILTER[1] in name


class Reporter(unittest.TestResult):
    """Sends one result for each test, which is its first failure if it has several."""

    def __init__(self, tests: dict[str, unittest.TestCase]) -> None:
        super().__init__()
        self.names = {id(test): name for name, test in tests.items()}
        self.ended: set[str] = set()
        self.warning: dict[str, object] | None = None

    def warn(self, message: object, category: type, path: str, line: int, *_: object) -> None:
        """Remembers the running test's first warning about the learner's code."""
        if path == os.path.join(DIRECTORY, ANSWER) and not self.warning:
            summary = f"{category.__name__}: {message}"
            self.warning = trace("warning", summary, [(ANSWER, line, "")])

    def end(self, event: str, test: unittest.TestCase, **fields: object) -> None:
        # An error in a fixture such as `setUpClass` doesn't belong to a test.
        name = self.names.get(id(test)) or test.id()
        if name not in self.ended:
            self.ended.add(name)
            flush_output()
            send(event, name=name, **fields)

    def startTest(self, test: unittest.TestCase) -> None:
        OUTPUT.writes = 0
        self.warning = None
        send("started", name=self.names[id(test)])
        if STOP_AFTER:
            # The kit's scheduler replaces parts of `threading`.
            _thread.start_new_thread(self.stop_test, (test, float(STOP_AFTER)))

    def stop_test(self, test: unittest.TestCase, seconds: float) -> None:
        time.sleep(seconds)
        self.end("failed", test, **describe_hang())
        finish()

    def addSuccess(self, test: unittest.TestCase) -> None:
        self.end("passed", test)

    def addError(self, test: unittest.TestCase, err: Any) -> None:
        failure = describe(err[1])
        failure["trace"] = failure["trace"] or self.warning
        self.end("failed", test, **failure)

    addFailure = addError

    def addSubTest(self, test: unittest.TestCase, subtest: unittest.TestCase, err: Any) -> None:
        if err:
            failure = describe(err[1])
            if not failure["is_todo"]:
                parameters = subtest.id().removeprefix(test.id()).strip()
                failure["message"] = f"{parameters}\n{failure['message']}"
            self.end("failed", test, **failure)

    def addExpectedFailure(self, test: unittest.TestCase, err: Any) -> None:
        self.addSuccess(test)

    def addUnexpectedSuccess(self, test: unittest.TestCase) -> None:
        self.end("failed", test, **describe(AssertionError("this test was expected to fail")))


def finish() -> None:
    send("finished")
    # Don't wait for threads that the code left running, or free its objects one by one.
    os._exit(0)


def main() -> None:
    sys.path[:] = filter(None, sys.path)
    del sys.argv[1:]
    warnings.simplefilter("ignore")
    site.setquit()  # `-S` leaves out `exit` and `quit`.
    copy_data_files()
    sys.stdout, sys.stderr = text_output(), text_output()
    sys.excepthook = lambda *error: traceback.print_exception(*error, file=sys.__stderr__)
    guard_tests = load_guard()
    load_helper()
    sys.path.insert(0, DIRECTORY)
    # The judge blames the environment for anything that goes wrong before this event.
    send("ready")
    try:
        check_source()
        tests = load_tests()
    except BaseException as error:
        report_load_error(error)
    else:
        selected = {name: test for name, test in tests.items() if is_selected(name)}
        send("listed", names=list(tests), selected=len(selected))
        start_next_input()
        reporter = Reporter(selected)
        warnings.showwarning = reporter.warn  # type: ignore[assignment]
        warnings.simplefilter("always", RuntimeWarning)  # For example, a missing `await`.
        if guard_tests:
            guard_tests(tests, reporter)
        unittest.TestSuite(selected.values()).run(reporter)
    finish()


main()
