"""Runs one unittest file and reports each step to the judge as a line of JSON.

Arguments: the exercise's directory, the learner's file, the test file and, optionally, `contains`,
`exact` or `except` followed by a filter. `events.rs` reads the events.
"""

from __future__ import annotations

import ast
import codecs
import importlib
import io
import json
import linecache
import os
import site
import sys
import traceback
import unittest
import warnings
from collections.abc import Callable, Iterator
from contextlib import suppress
from importlib.machinery import PathFinder
from typing import Any

DIRECTORY, ANSWER, TESTS, *FILTER = sys.argv[1:]
HELPER = "practice.py"
MAX_TEXT = 32_000
MAX_FRAMES = 4
MAX_NOTES = 4
DEFINITIONS = (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef)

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
            send("output", text=self.decoder.decode(data)[-MAX_TEXT:])


OUTPUT = Output()


def text_output() -> io.TextIOWrapper:
    stream: Any = OUTPUT
    return io.TextIOWrapper(stream, "utf-8", "backslashreplace", "\n", write_through=True)


def flush_output() -> None:
    """Sends everything that has been printed, even if the code has replaced `sys.stdout`."""
    with suppress(Exception):
        sys.stdout.flush()
    OUTPUT.flush()


def load_helper() -> None:
    """Imports the helper, and reports each new input, so that a failure shows only its own output.

    The learner's directory isn't searched first yet, so none of their files can replace a module
    of the standard library that the helper uses.
    """

    def announced(check: Callable[..., Any]) -> Callable[..., Any]:
        def call(*args: Any, **options: Any) -> Any:
            flush_output()
            if OUTPUT.has_printed:
                OUTPUT.has_printed = False
                send("next_input")
            return check(*args, **options)

        return call

    if os.path.exists(os.path.join(DIRECTORY, HELPER)):
        sys.path.append(DIRECTORY)
        for value in vars(importlib.import_module("practice")).values():
            if isinstance(value, type) and "check" in vars(value):
                setattr(value, "check", announced(vars(value)["check"]))  # noqa: B010
        sys.path.remove(DIRECTORY)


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


def frames(error: BaseException) -> list[tuple[str, int, str]]:
    """Returns the file, line and function of the exercise's frames, without the helper's."""
    found: list[tuple[str, int, str]] = []
    for frame, line in traceback.walk_tb(error.__traceback__):
        code = frame.f_code
        if code.co_filename.startswith(DIRECTORY + os.sep):
            file = code.co_filename[len(DIRECTORY) + 1 :].replace(os.sep, "/")
            entry = (file, line or code.co_firstlineno, code.co_name)
            if "__unittest" not in frame.f_globals and found[-1:] != [entry]:
                found.append(entry)
    return found


def own_frames(error: BaseException | None) -> list[tuple[str, int, str]]:
    return [frame for frame in frames(error) if frame[0] != TESTS] if error else []


def summarize(error: BaseException) -> str:
    text = traceback.format_exception_only(type(error), error)[-1].strip()[:500]
    if isinstance(error, ModuleNotFoundError):
        # Python 3.15 suggests a virtual environment, which wouldn't help.
        text = text.partition(". Site initialization is disabled")[0]
        text += " (only the standard library is available)"
    return text.replace(DIRECTORY + os.sep, "")


def format_traceback(error: BaseException) -> list[str]:
    lines = []
    for file, line, function in own_frames(error)[-MAX_FRAMES:]:
        code = linecache.getline(os.path.join(DIRECTORY, file), line).strip()
        lines += [f'  File "{file}", line {line}, in {function}', f"    {code[:200]}"]
    return ["Traceback (most recent call last):", *lines] if lines else []


def describe(error: BaseException) -> dict[str, object]:
    """Describes a failure. Its message is the same on every version of Python."""
    raised: BaseException | None = error
    message = f"raised {type(error).__name__}"
    is_todo = isinstance(error, NotImplementedError)
    if is_todo or isinstance(error, AssertionError) and not own_frames(error):
        message, raised = str(error), error.__cause__
    details = [*format_traceback(raised), summarize(raised)] if raised else []
    details += shadowing_notes()
    # After a timeout, the context shows where the learner's code was interrupted.
    places = own_frames(raised or error) or own_frames(error.__context__) or frames(error)
    return {
        "message": message[:MAX_TEXT],
        "is_todo": is_todo,
        "traceback": "\n".join(details),
        "location": "{}:{}".format(*places[-1]) if places else None,
    }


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

    def end(self, event: str, test: unittest.TestCase, **fields: object) -> None:
        # An error in a fixture such as `setUpClass` doesn't belong to a test.
        name = self.names.get(id(test)) or test.id()
        if name not in self.ended:
            self.ended.add(name)
            flush_output()
            send(event, name=name, **fields)

    def startTest(self, test: unittest.TestCase) -> None:
        OUTPUT.writes = 0
        send("started", name=self.names[id(test)])

    def addSuccess(self, test: unittest.TestCase) -> None:
        self.end("passed", test)

    def addError(self, test: unittest.TestCase, err: Any) -> None:
        self.end("failed", test, **describe(err[1]))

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


def main() -> None:
    sys.path[:] = filter(None, sys.path)
    del sys.argv[1:]
    warnings.simplefilter("ignore")
    site.setquit()  # `-S` leaves out `exit` and `quit`.
    copy_data_files()
    sys.stdout, sys.stderr = text_output(), text_output()
    sys.excepthook = lambda *error: traceback.print_exception(*error, file=sys.__stderr__)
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
        unittest.TestSuite(selected.values()).run(Reporter(selected))
    send("finished")
    # Don't wait for threads that the code left running, or free its objects one by one.
    os._exit(0)


main()
