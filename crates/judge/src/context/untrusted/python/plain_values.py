"""Makes the tests compare results as plain built-in values, so that a result's `__eq__` has no say.

The course's modules are compiled with `a == b` rewritten to a call. A submission can find this
module, so it has no secrets, and the guard watches it like the kit.
"""

from __future__ import annotations

import ast
import sys
import unittest
from collections import Counter, UserList, deque
from collections.abc import Callable, Collection, Mapping, Set
from contextlib import suppress
from decimal import Decimal
from fractions import Fraction
from functools import wraps
from importlib.machinery import SourceFileLoader
from importlib.util import spec_from_file_location
from types import CodeType, ModuleType, SimpleNamespace
from typing import Any

__unittest = __tracebackhide__ = True  # Tracebacks omit this file.

# Values of these exact types contain no other objects, and compare as Python defines it.
ATOMS = frozenset(
    [int, float, str, bool, type(None), bytes, bytearray, memoryview, range, Decimal, Fraction]
)
CONTAINERS = frozenset([list, tuple, dict, set, deque])
# Each returns the built-in value inside an instance of a subclass.
UNWRAPPERS: tuple[tuple[type, Callable[[Any], Any]], ...] = (
    (int, int.__int__),
    (float, float.__float__),
    (str, str.__str__),
    (bytes, lambda value: bytes.__getitem__(value, slice(None))),
    (list, list.copy),
    (tuple, lambda value: tuple.__getitem__(value, slice(None))),
    (deque, deque),
    (UserList, list),
    (Mapping, lambda value: dict(value.items())),
    (Set, set),
)
# The modules whose classes may define what they are equal to.
TRUSTED: tuple[str, ...] = ()


def built_in(value: Any) -> Any:
    """Returns the built-in value that `value` stands for, or `value` itself if there is none."""
    kind = type(value)
    if kind not in ATOMS and kind not in CONTAINERS:
        for base, unwrap in UNWRAPPERS:
            if issubclass(kind, base):
                return unwrap(value)
    return value


def is_flat(items: Any) -> bool:
    return set(map(type, items)) <= ATOMS


def is_defined_in(modules: Collection[str], function: object) -> bool:
    names = getattr(function, "__globals__", None)
    return any(names is vars(sys.modules[it]) for it in modules if it in sys.modules)


def has_trusted_equality(value: object) -> bool:
    """Whether the exercise decides what `value` equals, itself or through the kit's `Valid`."""
    method = type(value).__eq__
    if is_defined_in(["practice", "practice_results"], method):
        return is_defined_in(TRUSTED, getattr(value, "accepts", None))
    return is_defined_in(TRUSTED, method)


def equals_anything(value: Any) -> bool:
    """Whether `value`, or something in it, equals a built-in value that it doesn't stand for."""
    plain = built_in(value)
    if type(plain) in CONTAINERS:
        items = [*plain, *plain.values()] if type(plain) is dict else plain
        if not is_flat(items) and any(map(equals_anything, items)):
            return True
    if type(value) in ATOMS or type(value) in CONTAINERS or has_trusted_equality(value):
        return False

    for other in (-0.123, -123_456_789, "\0?", b"\0?", [()], ([],), {(): ()}, {()}, object()):
        with suppress(Exception):
            if value == other and (plain is value or plain != other):
                return True
    return False


def equal(first: Any, second: Any, second_is_expected: bool = False) -> Any:
    """Like `==`. An expected value may be a matcher, which decides for itself what it equals."""
    if type(first) in ATOMS and type(second) in ATOMS:
        return first == second
    if first is second:
        return True
    if type(first) is type(second) is Counter:
        first, second = ({key: n for key, n in it.items() if n} for it in (first, second))

    first, second = built_in(first), built_in(second)
    if type(first) is not type(second):
        return equal_across_types(first, second, second_is_expected)
    return equal_within_type(first, second, second_is_expected)


def equal_across_types(first: Any, second: Any, second_is_expected: bool) -> bool:
    if type(first) in ATOMS and type(second) in ATOMS:
        return bool(first == second)

    for judge, other, is_expected in (second, first, second_is_expected), (first, second, False):
        kind: Any = type(judge)
        if kind in ATOMS or kind in CONTAINERS:
            continue
        if is_expected or has_trusted_equality(judge) or issubclass(type(other), kind):
            verdict = kind.__eq__(judge, other)
            if verdict is not NotImplemented:
                return bool(verdict) and not equals_anything(other)
    return False


def equal_within_type(first: Any, second: Any, second_is_expected: bool) -> bool:
    def all_equal(some: Any, others: Any) -> bool:
        if is_flat(some) and is_flat(others):
            return bool(some == others)
        pairs = zip(some, others)
        return len(some) == len(others) and all(equal(*it, second_is_expected) for it in pairs)

    kind = type(first)
    if kind in (list, tuple, deque):
        return all_equal(first, second)
    if kind in (set, dict):
        keys = {key: key for key in first}
        if len(first) != len(second) or not all(key in keys for key in second):
            return False
        return all_equal([keys[key] for key in second], list(second)) and (
            kind is set or all_equal([first[key] for key in second], list(second.values()))
        )
    if getattr(getattr(kind, "__dataclass_params__", None), "eq", False):
        names = [name for name, field in kind.__dataclass_fields__.items() if field.compare]
        return all_equal(*([getattr(it, name) for name in names] for it in (first, second)))
    return bool(second == first) and not equals_anything(first)


class RewriteEquality(ast.NodeTransformer):
    def visit_Compare(self, node: ast.Compare) -> ast.AST:
        self.generic_visit(node)
        if len(node.ops) > 1 or not isinstance(node.ops[0], (ast.Eq, ast.NotEq)):
            return node

        operands = [node.left, *node.comparators]
        is_expected = [getattr(it, "id", None) == "expected" for it in operands]
        if is_expected[0]:
            operands.reverse()
        arguments = [*operands, ast.Constant(any(is_expected))]
        result: ast.expr = ast.Call(ast.Name("__equal__", ast.Load()), arguments, [])
        if isinstance(node.ops[0], ast.NotEq):
            result = ast.UnaryOp(ast.Not(), result)
        return ast.fix_missing_locations(ast.copy_location(result, node))


class Loader(SourceFileLoader):
    """Loads a module from its source, because a submission could bring along cached bytecode."""

    rewrites = False

    def get_code(self, fullname: str) -> CodeType:
        tree = ast.parse(self.get_data(self.path), self.path)
        tree = RewriteEquality().visit(tree) if self.rewrites else tree
        return compile(tree, self.path, "exec", dont_inherit=True)

    def exec_module(self, module: ModuleType) -> None:
        vars(module)["__equal__"] = equal
        super().exec_module(module)


def finder(paths: dict[str, str], rewritten: Collection[str]) -> Any:
    """Returns an entry for `sys.meta_path` that loads these modules from these files."""

    def find_spec(name: str, *_: object) -> object:
        if name not in paths:
            return None
        loader = Loader(name, paths[name])
        loader.rewrites = name in rewritten
        return spec_from_file_location(name, paths[name], loader=loader)

    return SimpleNamespace(find_spec=find_spec)


def tighten_assertions() -> None:
    """Applies the same rules to the assertions of `unittest`, which has already been compiled."""

    def tightened(name: str) -> Any:
        assertion = getattr(unittest.TestCase, name)

        @wraps(assertion)
        def check(self: Any, *args: Any, **options: Any) -> None:
            assertion(self, *args, **options)
            first, second, *_ = *args, *(it for key, it in options.items() if key != "msg")
            is_false = name == "assertEqual" and not equal(first, second)
            if is_false or equals_anything(first) or equals_anything(second):
                self.fail(f"{first!r} only claims to equal {second!r}")

        return check

    for kind in ("", "Almost", "Count", "Dict", "List", "Sequence", "Set", "Tuple"):
        setattr(unittest.TestCase, f"assert{kind}Equal", tightened(f"assert{kind}Equal"))
    setattr(unittest.TestCase, "assertIn", tightened("assertIn"))  # noqa: B010
