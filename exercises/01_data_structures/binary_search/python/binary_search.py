"""Binary search: lower bound and upper bound

You need all requests from 9:00 to 9:05 out of a billion log records sorted by time. Binary search
finds where that range starts in thirty comparisons, but it is notoriously easy to get wrong. Write
the loop yourself, without the `bisect` module.

1. In `partition_point(xs, is_before)`, `is_before(x)` is true for a prefix of `xs` and false for
   the rest. Return the length of that prefix, from 0 to n, where n is `len(xs)`.
2. `partition_point` calls `is_before` at most floor(log2 n) + 1 times, which is `n.bit_length()`.
   For an empty list, that means never.
3. In a sorted list that may contain duplicates, `lower_bound(xs, x)` returns the index of the first
   element that is not less than `x`, and `upper_bound(xs, x)` returns the index of the first one
   that is greater. Both return n if there is none. The limit in rule 2 applies to their
   comparisons.
4. `between(xs, start, end)` returns a list of the elements of a sorted list for which
   `start <= x < end`. It is empty if `end` isn't greater than `start`. It may make twice as many
   comparisons as rule 2 allows, plus one.
5. The elements can be anything that you can compare, such as numbers or strings.

Example: in `[10, 20, 20, 30]`, the lower bound of 20 is 1 and its upper bound is 3. Both bounds of
25 are 3. Calling `between` with 20 and 30 returns `[20, 20]`.

A `Callable` is a function that is passed as an argument. You can write a short one in place with
`lambda`: `partition_point([-2, -1, 5], lambda value: value < 0)` returns 2.

How it's tested: the tests try every boundary for every length up to 33, and every sorted list of up
to 4 elements drawn from 3 values. They count calls and comparisons, including on 1,000 elements,
and check that you don't call `bisect`.
"""

from collections.abc import Callable
from typing import Any


def partition_point(xs: list[Any], is_before: Callable[[Any], bool]) -> int:
    raise NotImplementedError("step 1: halve the range that may contain the boundary")


def lower_bound(xs: list[Any], x: Any) -> int:
    raise NotImplementedError("step 2: which elements come before the lower bound of x?")


def upper_bound(xs: list[Any], x: Any) -> int:
    raise NotImplementedError("step 3: which elements come before the upper bound of x?")


def between(xs: list[Any], start: Any, end: Any) -> list[Any]:
    raise NotImplementedError("step 4: find both ends of the range")
