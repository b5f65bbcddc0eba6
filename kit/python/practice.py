"""Test helpers for the Python exercises. Needs only the standard library.

This module loads and calls the learner's code. Tests also import the helpers of the `practice_*`
modules from here.
"""

from __future__ import annotations

import ast
import io
import os
import random
import re
import sys
import unittest
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import redirect_stderr, redirect_stdout
from functools import cached_property, partial
from types import BuiltinFunctionType, ModuleType
from typing import Any

import prelude
from practice_budgets import (
    counted,
    counted_comparisons,
    forbidding,
    with_memory_limit,
    without_recursion,
)
from practice_events import report
from practice_growth import (
    CONSTANT_PER_CALL,
    LINEAR,
    LOG_N,
    LOG_N_PER_CALL,
    N_LOG_N,
    QUADRATIC,
    Complexity,
    grows,
    timed,
)
from practice_inputs import (
    LARGE_IDS,
    batch_boundaries,
    cases,
    fresh,
    fresh_if_small,
    linked,
    list_nodes,
    list_values,
    make_list,
    make_tree,
    random_calls,
    random_tree,
    similar_names,
    tree,
    tree_nodes,
    tree_values,
)
from practice_interpreter import TOO_SLOW, attempt, limited, supervised
from practice_results import (
    SCALARS,
    Argument,
    OverBudget,
    Rejected,
    Valid,
    any_order,
    close_to,
    count_elements,
    expect,
    mismatch,
    plain_copy,
    show,
    show_actual,
    show_call,
)
from prelude import ListNode, TreeNode

__all__ = [
    "Argument",
    "CONSTANT_PER_CALL",
    "Complexity",
    "Design",
    "LARGE_IDS",
    "LINEAR",
    "LOG_N",
    "LOG_N_PER_CALL",
    "ListNode",
    "N_LOG_N",
    "OverBudget",
    "Problem",
    "QUADRATIC",
    "Rejected",
    "TestCase",
    "TopLevel",
    "TopLevelDesign",
    "TreeNode",
    "Valid",
    "any_order",
    "batch_boundaries",
    "cases",
    "check_calls",
    "close_to",
    "counted",
    "counted_comparisons",
    "expect",
    "forbidding",
    "fresh",
    "grows",
    "linked",
    "list_nodes",
    "list_values",
    "make_list",
    "make_tree",
    "mismatch",
    "random_calls",
    "random_tree",
    "show",
    "similar_names",
    "tree",
    "tree_nodes",
    "tree_values",
    "with_memory_limit",
    "without_recursion",
]

__unittest = __tracebackhide__ = True  # unittest and pytest omit this file from tracebacks.

_STALE_STATE = (
    "This input passes on its own, so an earlier call has left state behind.\n"
    "Look for a mutable default argument, a class attribute, a global variable or a cache."
)
_OUTPUT_FUNCTIONS = r"print|(pprint\.)?pp(rint)?|(sys\.)?std(out|err)\.write|log\w*\.(debug|info)"


class TestCase(unittest.TestCase):
    """Runs tests in the order they are written, with CPU time limits and a large stack."""

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        module = getattr(sys.modules.get(cls.__module__), "__dict__", {})
        file = os.path.basename(module.get("__file__", ""))
        if cls.__module__ == "__main__" and file.startswith("test_"):
            # The rest of the script hasn't run yet, so this imports it by name, and then exits.
            # An exit handler wouldn't do, because it can't start threads or set the exit code.
            unittest.main(file.removesuffix(".py"))
        module.setdefault("load_tests", partial(_classes_in_order, module))
        for name in [name for name in vars(cls) if name.startswith("test")]:
            setattr(cls, name, supervised(getattr(cls, name)))


def _classes_in_order(module: dict[str, Any], loader: Any, suites: Any, pattern: object) -> Any:
    """Implements unittest's `load_tests` protocol. There is one suite for each class."""
    classes = [value for value in module.values() if isinstance(value, type)]
    ordered = sorted(suites, key=lambda suite: [classes.index(type(test)) for test in suite])
    return loader.suiteClass(ordered)


def _methods_in_order(loader: unittest.TestLoader, cls: type[unittest.TestCase]) -> Sequence[str]:
    names = _methods_by_name(loader, cls)
    written = [name for base in reversed(cls.__mro__) for name in vars(base)]
    return sorted(names, key=written.index) if issubclass(cls, TestCase) else names


# pytest lists a class's tests with this method too.
_methods_by_name = unittest.TestLoader.getTestCaseNames
setattr(unittest.TestLoader, "getTestCaseNames", _methods_in_order)  # noqa: B010


def _discard() -> io.TextIOWrapper:
    return io.TextIOWrapper(io.BytesIO(), "utf-8")


class _RemoveOutput(ast.NodeTransformer):
    """Removes the statements that print something, along with the work in their arguments."""

    def visit_Expr(self, node: ast.Expr) -> ast.AST:
        function = ast.unparse(node.value.func) if isinstance(node.value, ast.Call) else ""
        prints = re.fullmatch(_OUTPUT_FUNCTIONS, function)
        return ast.copy_location(ast.Pass(), node) if prints else node


class _Answer:
    has_prelude = True  # Whether the stub has the line `from prelude import *`.

    def __init__(self, test_file: str, names: dict[str, Any] | None) -> None:
        directory, test_name = os.path.split(os.path.abspath(test_file))
        self.file = test_name.removeprefix("test_")
        self.path = os.path.join(directory, self.file)
        self.names = names or {}
        self.recursion_limit = 0  # What the module sets when it is loaded.
        self.was_called = False

    @cached_property
    def module(self) -> Any:
        """The learner's module. With `has_prelude`, it needn't import the prelude's names."""
        return self._load(with_output=True)

    def _load(self, with_output: bool) -> ModuleType:
        module = ModuleType(self.file.removesuffix(".py"))
        names = vars(module)
        if self.has_prelude:
            names.update({name: value for name, value in vars(prelude).items() if name[0] != "_"})
        names.update(self.names, __file__=self.path)
        sys.modules[module.__name__] = module
        with open(self.path, "rb") as file:
            source: Any = file.read()
        if not with_output:
            source = _RemoveOutput().visit(ast.parse(source))
        # This inherits lazy annotations, so `int | None` works on Python 3.9 too.
        code = compile(source, self.path, "exec")

        def load() -> None:
            default = sys.getrecursionlimit()
            exec(code, names)
            if sys.getrecursionlimit() != default:
                self.recursion_limit = sys.getrecursionlimit()

        attempt(partial(limited, load, 2), lambda outcome, _: f"loading {self.file}\n{outcome}")
        for name, value in self.names.items():
            # An import doesn't bring back a library function that the tests have replaced.
            if isinstance(names.get(name), BuiltinFunctionType):
                names[name] = value
        return module

    def _judge(self, check: Callable[[], Any]) -> Any:
        """Runs `check`, and repeats it if the cause of a failure may be outside the algorithm."""
        is_first, self.was_called = not self.was_called, True
        random_state = random.getstate()

        def passes_alone(with_output: bool) -> list[Any]:
            """Returns a list with the result from a fresh copy of the module, or an empty one."""
            original = self.module
            with redirect_stdout(_discard()), redirect_stderr(_discard()):
                try:
                    vars(self)["module"] = self._load(with_output)
                    random.setstate(random_state)
                    return [check()]
                except Exception:
                    return []
                finally:
                    vars(self)["module"] = sys.modules[original.__name__] = original

        try:
            return check()
        except AssertionError as error:
            if "module" not in vars(self) or str(error).endswith(TOO_SLOW):
                raise
            if not is_first and passes_alone(with_output=True):
                error.args = (f"{error}\n{_STALE_STATE}",)
            elif isinstance(error.__context__, OverBudget):
                if results := passes_alone(with_output=False):
                    return results[0]
            raise

    def find(self, class_name: str, *methods: str) -> Any:
        """Returns one of the learner's classes, after checking that it has these methods."""
        found = getattr(self.module, class_name, None)
        if found is None:
            raise AssertionError(f"{self.file} must define a class named {class_name}")
        for method in methods:
            if not hasattr(found, method):
                raise AssertionError(f"class {class_name} must have a method named {method}")
        return found


class Problem(_Answer):
    """A method of `Solution`, in the file that `test_file` is named after.

    `call(method, *args)` replaces the plain call, and `view(result)` converts its result. With
    `in_place`, the result is the first argument. `names` are predefined in the learner's module.
    """

    def __init__(
        self,
        test_file: str,
        method: str,
        *,
        view: Callable[[Any], Any] = lambda result: result,
        in_place: bool = False,
        call: Callable[..., Any] = lambda method, *args: method(*args),
        names: dict[str, Any] | None = None,
        class_name: str = "Solution",
    ) -> None:
        super().__init__(test_file, names)
        self.class_name, self.method = class_name, method
        self.view, self.in_place, self.call = view, in_place, call

    def check(self, *args: Any, expected: Any, seconds: float = 0.25, scenario: str = "") -> Any:
        """Calls the method on copies of `args`, checks the result and returns it.

        A failure shows `scenario`, if there is one, instead of the call.
        """
        return self._judge(partial(self._check, args, expected, seconds, scenario))

    def _check(self, args: Sequence[Any], expected: Any, seconds: float, scenario: str) -> Any:
        solution = self.find(self.class_name, self.method)
        copies = [plain_copy(fresh_if_small(arg)) for arg in args]

        def call() -> Any:
            result = self.call(getattr(solution(), self.method), *copies)
            return list(result) if isinstance(result, Iterator) else result

        def run() -> tuple[Any, Any]:
            """Returns the result to compare, and the one to show."""
            size = partial(count_elements, args)
            result = timed(call, seconds, self.recursion_limit, size, show_input)
            result = copies[0] if self.in_place else result
            viewed = self.view(result)
            plain = plain_copy(viewed)
            return plain, result if viewed is result else plain

        def show_input() -> str:
            return scenario or show_call(self.method, args)

        def describe(outcome: str, note: str = "") -> str:
            return mismatch(show_input() + note, show(expected), outcome)

        actual, returned = attempt(run, lambda outcome, _: describe(outcome))
        if expected != actual:
            note = "\nthe first argument after the call:" if self.in_place else ""
            raise AssertionError(describe(show_actual(returned, expected), note))
        return actual


class TopLevel(Problem):
    """Like `Problem`, but calls a function or class of an ordinary module, without the prelude."""

    has_prelude = False

    def find(self, class_name: str, *methods: str) -> Any:
        module = self.module
        if not hasattr(module, self.method):
            raise AssertionError(f"{self.file} must define {self.method}")
        return lambda: module


class Design(_Answer):
    """A class that must behave like `model`. Where the model returns None, any result passes."""

    def __init__(
        self, test_file: str, class_name: str, model: Any, names: dict[str, Any] | None = None
    ) -> None:
        super().__init__(test_file, names)
        self.class_name, self.model = class_name, model

    def check(
        self, args: Sequence[Any], steps: Sequence[Any], seconds: float = 0.25, scenario: str = ""
    ) -> None:
        """Constructs the class from `args`, then runs steps such as `("put", 1, 2)`.

        A failure shows `scenario`, if there is one, instead of the constructor call.
        """
        self._judge(partial(self._check, args, steps, seconds, scenario))

    def _check(
        self, args: Sequence[Any], steps: Sequence[Any], seconds: float, scenario: str
    ) -> None:
        design = self.find(self.class_name, *dict.fromkeys(step[0] for step in steps))
        model = self.model(*map(plain_copy, args))
        flat = {type(arg) for step in steps for arg in step} <= SCALARS
        wanted = [getattr(model, s[0])(*(s[1:] if flat else plain_copy(s[1:]))) for s in steps]
        copies, calls, done = (
            plain_copy(args),
            fresh_if_small(steps if flat else plain_copy(steps)),
            0,
        )

        def run() -> None:
            nonlocal done
            instance = design(*copies)
            for step, expected in zip(calls, wanted):
                done += 1
                actual = getattr(instance, step[0])(*step[1:])
                if expected is not None:
                    if expected != (actual if type(actual) in SCALARS else plain_copy(actual)):
                        raise Rejected(show_actual(actual, expected))

        def describe(outcome: str, timed_out: bool) -> str:
            end = len(steps) if timed_out else done  # Where the time runs out varies.
            start = max(0, end - (5 if end > 40 else 40))
            shown = [f"... {start:,} operations ..."] if start else []
            shown += [show_call(step[0], step[1:]) for step in steps[start:end]]
            history = "\n".join([scenario or show_call(self.class_name, args), *shown])
            return mismatch(history, show(wanted[end - 1] if end else None), outcome)

        def show_input() -> str:
            return scenario or f"{show_call(self.class_name, args)}, and {len(steps):,} calls"

        size = partial(len, steps)
        attempt(partial(timed, run, seconds, self.recursion_limit, size, show_input), describe)


class TopLevelDesign(Design):
    """Like `Design`, but for a class in an ordinary module, without the prelude."""

    has_prelude = False


def check_calls(
    what: str, subject: Any, model: Any, calls: Iterable[Sequence[Any]], state: Sequence[str] = ()
) -> None:
    """Makes each call on `model` and, with fresh arguments, on `subject`, which `what` describes.

    The results must be equal, and so must the attributes that `state` names. Where the model
    returns `...`, any result passes. An iterator is compared as a list.
    """
    history: list[Sequence[Any]] = []

    def describe(outcome: str, timed_out: bool) -> str:
        steps = "\n".join([what, *(show_call(name, args) for name, *args in history)])
        message = f"{steps}\n{outcome}"
        report(message, input=steps)
        return message

    def run() -> None:
        for name, *args in calls:
            history.append((name, *args))
            expected, actual = getattr(model, name)(*args), getattr(subject, name)(*fresh(args))
            if expected is not ...:
                result = list(actual) if isinstance(actual, Iterator) else actual
                expect("the result of the last call", result, expected)
            for attribute in state:
                expect(attribute, getattr(subject, attribute), getattr(model, attribute))

    attempt(run, describe)
