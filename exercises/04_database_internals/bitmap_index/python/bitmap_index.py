"""Bitmap index with SQL's three-valued logic

A report needs the red or blue cars that aren't sold. None of these conditions is selective, so a
B-tree index doesn't help. A bitmap index stores one bitmap per column value, with one bit per row,
and turns a predicate into operations on entire bitmaps.

Implement `build` and `evaluate` for the predicates in `bitmap_predicates.py`. A bitmap is a
nonnegative `int` in which row `i` is the bit `1 << i`, and NULL is `None`. In SQL's three-valued
logic, a predicate is true, false or unknown for each row.

1. `build` returns one bitmap for each value that occurs in the column, including `None`.
2. `In` is unknown for a NULL. Otherwise, it is true if the value is listed and false if it isn't.
3. `IsNull` is true or false, never unknown.
4. `Not` swaps true and false, and leaves unknown as it is.
5. `And` is false if either side is false, true if both are true, and unknown otherwise.
6. `Or` is true if either side is true, false if both are false, and unknown otherwise.
7. `evaluate` returns the bitmap of the rows for which the predicate is true.
8. `evaluate` never loops over rows.
9. `evaluate` evaluates each subexpression only once.
10. `evaluate` leaves the indexes unchanged.

Example: for the column `["red", None, "blue", "blue"]`, `build` returns `{"red": 0b0001, None:
0b0010, "blue": 0b1100}`. Row 0 is the rightmost bit.

    red = In("color", ("red",))     0b0001
    Not(red)                        0b1100    row 1 is in neither result
    Or(red, IsNull("color"))        0b0011    unknown OR true is true

How it's tested: the tests compare examples and 300 random predicates with a row-by-row evaluator. A
table of four million rows and a deeply nested predicate have to fit in a CPU time limit.
"""

from __future__ import annotations

from typing import Optional

from bitmap_predicates import And, In, IsNull, Not, Or, Predicate  # noqa: F401

Index = dict[Optional[str], int]


def build(column: list[str | None]) -> Index:
    raise NotImplementedError("step 1: set each row's bit in the bitmap of its value")


def evaluate(predicate: Predicate, indexes: dict[str, Index], row_count: int) -> int:
    """`indexes` maps the name of each column to its result from `build`."""
    raise NotImplementedError("step 2: combine the bitmaps, keeping false and unknown apart")
