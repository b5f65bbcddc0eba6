"""Compares results with what was expected, and formats them for a failure message."""

from __future__ import annotations

import math
import re
from collections import deque
from collections.abc import Callable, MappingView, Sequence
from functools import partial
from typing import Any

from practice_events import Kind, report

__unittest = __tracebackhide__ = True  # unittest and pytest omit this file from tracebacks.

SCALARS = {int, float, str, bool, type(None)}


class Rejected(BaseException):
    """Fails a call with this message. `except Exception` doesn't catch it."""

    kind: Kind | None = None

    @property
    def is_hang(self) -> bool:
        """Whether the traceback ends where the code was stuck. A timeout has no message."""
        return not self.args


class Stuck(Rejected):
    """Fails a call that would never return."""

    kind = "blocked"
    is_hang = True


class OverBudget(Rejected):
    """Fails a call that used too much memory or too many operations, not counting its output."""

    kind: Kind | None = "work_limit"


class Forbidden(OverBudget):
    """Fails a call that used a certain function, which says more than exceeding a limit does."""

    kind = None


class Argument:
    """An argument that is shown as `value` and passed as a fresh `build(value)`."""

    def __init__(self, value: Any, build: Callable[[Any], Any]) -> None:
        self.value, self.build = value, build


class Valid:
    """An expected value that is shown as `description` and equals whatever `accepts` accepts."""

    def __init__(self, description: str, accepts: Callable[[Any], object]) -> None:
        self.description, self.accepts = description, accepts

    def __repr__(self) -> str:
        return self.description

    def __eq__(self, actual: object) -> bool:
        try:
            return bool(self.accepts(actual))
        except (TypeError, ValueError, LookupError, AttributeError):  # The shape is wrong.
            return False


def any_order(expected: list[Any], nested: bool = False) -> Valid:
    """Matches any permutation. If `nested`, the inner lists may be in any order too."""

    def normalize(items: list[Any]) -> list[Any]:
        return sorted(map(sorted, items)) if nested else sorted(items)

    return Valid(
        f"{show(expected)} in any order",
        lambda actual: isinstance(actual, list) and normalize(actual) == normalize(expected),
    )


def close_to(expected: float, tolerance: float = 1e-5) -> Valid:
    close = partial(math.isclose, expected, rel_tol=tolerance, abs_tol=tolerance)
    return Valid(f"{expected:.10g} (within {tolerance})", close)


def plain_copy(value: Any) -> Any:
    """Copies an argument or a result, turning other collections into lists."""
    if isinstance(value, Argument):
        return value.build(plain_copy(value.value))
    if isinstance(value, (set, frozenset)):
        value = sorted(value, key=repr)
    if type(value) in SCALARS or not isinstance(value, (list, tuple, deque, range, MappingView)):
        return value
    items: list[Any] = list.copy(value) if isinstance(value, list) else list(value)  # type: ignore
    return items if set(map(type, items)) <= SCALARS else [plain_copy(item) for item in items]


def count_elements(value: Any) -> int:
    """Counts the numbers, characters and other elements in an argument, at any depth."""
    if isinstance(value, Argument):
        return count_elements(value.value)
    if isinstance(value, (str, bytes, range)):
        return len(value)
    if isinstance(value, dict):
        return sum(map(count_elements, value.values()))
    if type(value) in (list, tuple, deque, set, frozenset):
        return sum(map(count_elements, value))
    return 1


def show(value: Any, width: int | None = None) -> str:
    """Like `repr`, but shortened and without addresses."""
    if isinstance(value, Argument):
        return show(value.value, width)
    if isinstance(value, list):
        if width is None:
            width = 160 if len(value) <= 100 else 30  # Nobody follows a large input by hand.
        parts = []
        for item in list.__iter__(value):
            if width <= 0:
                parts.append(f"... {len(value):,} items in all")
                break
            parts.append(show(item, width - 2))
            width -= len(parts[-1]) + 2
        return f"[{', '.join(parts)}]"
    if isinstance(value, str) and len(value) > 160:
        return f"{value[:80]!r}... ({len(value):,} characters)"
    if isinstance(value, int) and value.bit_length() > 500:
        return f"<an integer of {value.bit_length():,} bits>"
    text = re.sub(r" at 0x\w+", "", repr(value))
    return text if len(text) <= 240 or isinstance(value, Valid) else text[:240] + "..."


def show_call(name: str, args: Sequence[Any]) -> str:
    return f"{name}({', '.join(map(show, args))})"


def mismatch(what: object, expected: object, actual: object) -> str:
    """Returns the message for a wrong result, and reports its three parts to backlings.

    `what` describes the input. Each part is formatted as in an f-string. An expected result that
    starts with "at most" is a limit on the code's work.
    """
    call, wanted, got = f"{what}", f"{expected}", f"{actual}"
    message = f"{call}\nexpected: {wanted}\nactual:   {got}"

    kind: Kind | None = "work_limit" if wanted.startswith("at most ") else None
    report(message, kind=kind, input=call, expected=wanted, actual=got)
    return message


def show_actual(returned: Any, expected: Any) -> str:
    """Shows a result as the type that the code returned, although it is compared as a list."""
    text = show(returned)
    actual = plain_copy(returned)
    is_shortened = "..." in text or "..." in show(expected)
    if isinstance(expected, list) and text != show(actual):
        text += "\nTuples and sets are compared as lists."
    if isinstance(actual, (list, str)) and type(actual) is type(expected) and is_shortened:
        for i, (got, wanted) in enumerate(zip(actual, expected)):
            if got != wanted:
                return f"{text}\nat index {i}: expected {show(wanted)}, actual {show(got)}"
    return text


def expect(what: str, actual: Any, expected: Any) -> None:
    """Fails the test unless the two values are equal. `what` describes the input."""
    if actual != expected:
        raise Rejected(mismatch(what, show(expected, 400), show(actual, 400)))
