"""Writes a receipt for each test that passes while the harness is intact.

The driver imports this module in `grade` only. It then removes every trace of it, so a submission
can only find it by reading frames or memory.
"""

from __future__ import annotations

import ast
import builtins
import importlib
import os
import sys
import unittest
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from dis import get_instructions
from functools import wraps
from inspect import iscoroutinefunction
from os import _exit, mkdir
from sys import _getframe
from typing import Any, NoReturn

import plain_values
from harness import DRIVER, MODULES, imported_modules, mentioned_names, watcher
from namespaces import CACHES, MISSING, Check, is_special
from settings import (
    ANSWER_FILES,
    COURSE_MODULES,
    IMPLEMENTS_EQUALITY,
    KIT_MODULES,
    RECEIPTS,
    SECRETS,
    TAMPERED,
)

globals()["__builtins__"] = dict(vars(builtins))

# These attributes aren't stored in a dictionary, but Python audits them.
AUDITED_ATTRIBUTES = {"__code__", "__defaults__", "__kwdefaults__", "__class__", "__bases__"}
# What gives an answer control over the tests while they run, by its audit event.
AUDITED_CALLS = {
    "sys.settrace": "set a trace function",
    "sys.setprofile": "set a profile function",
    "sys.monitoring.register_callback": "registered a monitoring callback",
    "gc.get_objects": "searched the objects of the tests",
    "gc.get_referrers": "searched the objects of the tests",
}
AUDITED_EVENTS = {"exec", "object.__setattr__", "object.__delattr__", *AUDITED_CALLS}
# These make such calls for their own purposes.
TOOLS = {"doctest", "cProfile"}


def reject(what: str) -> NoReturn:
    """Ends the run. The reason becomes the name of a directory."""
    reason = "".join(it if it.isascii() and it.isalnum() or it in " ._" else "_" for it in what)
    mkdir(TAMPERED + reason[:120])
    _exit(0)


def compare_as_plain_values(paths: dict[str, str], tests: str, nodes: list[ast.AST]) -> None:
    """Decides how the course's modules are loaded. `nodes` is the syntax of the `tests`."""
    trusted = [name for name in paths if name not in KIT_MODULES]
    if "ANY" in mentioned_names(nodes):
        trusted.append("unittest.mock")
    plain_values.TRUSTED = tuple(trusted)
    MODULES[plain_values.__name__] = plain_values

    rewritten = [] if IMPLEMENTS_EQUALITY else [tests, "practice", "practice_results"]
    sys.meta_path.insert(0, plain_values.finder(paths, rewritten))
    if rewritten:
        plain_values.tighten_assertions()


def preload(modules: list[str]) -> None:
    """Imports what the course needs, before the submission can provide or change any of it."""
    for name in modules:
        with suppress(Exception):  # It needs the answer, or isn't available on this system.
            importlib.import_module(name)

    # An answer could otherwise lift the time limits by pretending to be a debugger.
    for name in KIT_MODULES:
        if hasattr(MODULES.get(name), "_debugging"):
            vars(MODULES[name])["_debugging"] = bool  # Unlike a lambda, it doesn't lead back here.


def comparing_metaclasses() -> list[type]:
    """Returns the metaclasses that define when two classes are equal."""
    kinds: list[type] = [type]
    for kind in kinds:
        kinds += type.__subclasses__(kind)
    return [kind for kind in kinds if type.__getattribute__(kind, "__eq__") is not object.__eq__]


def watch_loading(module: str, source: bytes) -> Callable[[dict[str, Any]], str | None]:
    """Returns a check for a module that was only half loaded when it imported the answer.

    It gets the names that the module had then. They can only differ as its source says.
    """
    instructions = get_instructions(compile(source, module, "exec", dont_inherit=True))
    writes = ("STORE_NAME", "STORE_GLOBAL", "DELETE_NAME")
    stored = dict(Counter(it.argval for it in instructions if it.opname in writes))
    has_unknown_names = b"import *" in source or b"globals()" in source

    def check(before: dict[str, Any]) -> str | None:
        now = vars(MODULES[module])
        for name in {**before, **now}:
            if name in before:
                is_expected = now.get(name, MISSING) is before[name] or stored.get(name, 0) > 1
            else:
                is_python = name in CACHES or is_special(name) and not callable(now[name])
                is_expected = name in stored or is_python or name == "load_tests"
            if not (is_expected or has_unknown_names):
                return f"{module}.{name}"
        return None

    return check


def start(directory: str, tests_file: str) -> Callable[[dict[str, Any], Any], None]:
    """Starts guarding. Call the result with the tests and their reporter before they run."""
    paths = {name: os.path.join(directory, f"{name}.py") for name in COURSE_MODULES}
    tests = tests_file.removesuffix(".py")
    answer_paths = {os.path.join(directory, *name.split("/")) for name in ANSWER_FILES}

    texts, sources = {}, {}
    for name in [tests, *paths]:
        with open(paths[name], "rb") as file:
            texts[name] = file.read()
        sources[name] = list(ast.walk(ast.parse(texts[name])))

    compare_as_plain_values(paths, tests, sources[tests])
    preload([it for nodes in sources.values() for it in imported_modules(nodes)])

    watched: dict[int, str] = {}
    watch_new_modules = watcher(sources, tests, [*KIT_MODULES, plain_values.__name__], watched)
    check_loading = watch_loading(tests, texts[tests])
    checks: list[Check] = []
    half_loaded: dict[str, Any] = {}
    known_metaclasses = set(map(id, comparing_metaclasses()))

    def audit(event: str, args: tuple[Any, ...]) -> None:
        if event not in AUDITED_EVENTS:
            return
        if event == "exec":
            if not checks and getattr(args[0], "co_filename", None) in answer_paths:
                half_loaded.update(vars(MODULES[tests]))
                checks.extend(watch_new_modules())
        elif event in AUDITED_CALLS:
            caller = _getframe(1).f_globals
            is_harness = any(
                caller is vars(MODULES[it]) for it in (DRIVER, *paths) if it in MODULES
            )
            if not is_harness and caller.get("__name__") not in TOOLS:
                reject(AUDITED_CALLS[event])
        elif args[1] in AUDITED_ATTRIBUTES and id(args[0]) in watched:
            reject(f"replaced {watched[id(args[0])]}.{args[1]}")

    def verify() -> None:
        for check in checks:
            if name := check():
                reject(f"replaced {name}")

        # The kit recognizes a built-in value by comparing its class with others.
        if not set(map(id, comparing_metaclasses())) <= known_metaclasses:
            reject("changed how classes are compared")

    def guard_tests(cases: dict[str, Any], reporter: Any) -> None:
        if half_loaded and (name := check_loading(half_loaded)):
            reject(f"replaced {name}")
        verify()
        checks.extend(watch_new_modules())

        receipts = {id(test): f"{RECEIPTS}/{it}" for test, it in zip(cases.values(), SECRETS)}
        completed: set[int] = set()
        for test in cases.values():
            record_completion(test, completed)

        report_success, stop_test = reporter.addSuccess, reporter.stopTest

        def add_success(test: unittest.TestCase) -> None:
            verify()
            if id(test) in completed:
                completed.remove(id(test))
                mkdir(receipts[id(test)])
            report_success(test)

        def verify_and_stop(test: unittest.TestCase) -> None:
            verify()
            stop_test(test)

        vars(reporter).update(addSuccess=add_success, stopTest=verify_and_stop)

    sys.addaudithook(audit)
    return guard_tests


def record_completion(test: unittest.TestCase, completed: set[int]) -> None:
    """Adds the test's ID to `completed` if its method ends as it should.

    A success alone doesn't show that, because `unittest` ignores some of its own exceptions.
    """
    method = getattr(test, test._testMethodName)
    if any(getattr(it, "__unittest_expecting_failure__", False) for it in (test, method)):
        completed.add(id(test))

    def run() -> None:
        method()
        completed.add(id(test))

    async def run_async() -> None:
        await method()
        completed.add(id(test))

    wrapper: Any = run_async if iscoroutinefunction(method) else run
    vars(test)[test._testMethodName] = wraps(method)(wrapper)
