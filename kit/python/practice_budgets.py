"""Rejects a call that uses too many operations, too much memory or a forbidden function."""

from __future__ import annotations

import itertools
import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from types import FrameType
from typing import Any

from practice_results import (
    Argument,
    Forbidden,
    OverBudget,
    Rejected,
)

__unittest = __tracebackhide__ = True  # unittest and pytest omit this file from tracebacks.


def counted(values: Sequence[Any], limit: int, kind: type = list) -> Argument:
    """A list or tuple that rejects a call once it has read more than `limit` elements."""

    def build(values: list[Any]) -> Any:
        reads = 0

        def read(name: str, self: Any, *args: Any, **options: Any) -> Any:
            nonlocal reads
            result = getattr(kind, name)(self, *args, **options)
            if name == "__getitem__":
                reads += len(result) if isinstance(args[0], slice) else 1
            else:
                reads += len(self)
            if reads > limit:
                raise OverBudget(f"read more than {limit} elements of the list")
            return result

        def method(name: str) -> Callable[..., Any]:
            return lambda *args, **options: read(name, *args, **options)

        names = "__getitem__ __contains__ __add__ __mul__ copy count index insert remove sort"
        methods = {name: method(name) for name in names.split()}
        methods["__iter__"] = lambda self: (self[i] for i in range(len(self)))
        methods["__reversed__"] = lambda self: (self[~i] for i in range(len(self)))
        methods["__radd__"] = lambda self, other: other + self[:]
        return type("CountedList", (kind,), methods)(values)

    return Argument(values, build)


def counted_comparisons(values: list[int], limit: int) -> Argument:
    """A list of integers that rejects a call once it has made more than `limit` comparisons."""

    def build(values: list[int]) -> Any:
        comparisons = itertools.count(1)

        def compare(name: str, self: int, other: object) -> Any:
            if next(comparisons) > limit:
                raise OverBudget(f"made more than {limit:,} comparisons")
            return getattr(int, name)(self, other)

        def method(name: str) -> Callable[..., Any]:
            return lambda self, other: compare(name, self, other)

        names = "__lt__ __le__ __gt__ __ge__ __eq__ __ne__".split()
        methods = {name: method(name) for name in names}
        return list(map(type("Counted", (int,), {**methods, "__hash__": int.__hash__}), values))

    return Argument(values, build)


def with_memory_limit(kib: int) -> Callable[..., Any]:
    """Returns a `call` for `Problem` that rejects a peak allocation of more than `kib` KiB."""
    import tracemalloc  # Slow to import, and rarely needed.

    def call(function: Callable[..., Any], *args: Any) -> Any:
        tracemalloc.start()
        try:
            result = function(*args)
            if tracemalloc.get_traced_memory()[1] > kib * 1024:
                raise OverBudget(f"allocated more than {kib} KiB")
            return result
        finally:
            tracemalloc.stop()

    return call


def _profiled(hook: Callable[..., None], function: Callable[..., Any], *args: Any) -> Any:
    sys.setprofile(hook)
    try:
        return function(*args)
    finally:
        sys.setprofile(None)


def forbidding(*names: str) -> Callable[..., Any]:
    """Returns a `call` for `Problem` that rejects any use of these built-ins or modules."""

    def call(function: Callable[..., Any], *args: Any) -> Any:
        used: set[Any] = set()

        def record(frame: FrameType, event: str, callee: Any) -> None:
            if event == "c_call":
                used.update([callee.__name__, callee.__module__])
            used.add(frame.f_globals.get("__name__"))

        result = _profiled(record, function, *args)
        if found := sorted(used.intersection(names)):
            raise Forbidden(f"used `{found[0].lstrip('_')}`, which this exercise doesn't allow")
        return result

    return call


def without_recursion(function: Callable[..., Any], *args: Any) -> Any:
    """A `call` for `Problem` that rejects a call stack of more than 500 frames."""

    def check_depth(*_: object) -> None:
        with suppress(ValueError):  # The call stack isn't that deep.
            sys._getframe(500)
            raise Rejected("used recursion")

    return _profiled(check_depth, function, *args)
