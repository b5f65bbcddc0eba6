"""Composite indexes: the leftmost prefix rule

A query plan may say that a query uses an index when it really uses only a prefix of that index.
SQLite's `EXPLAIN QUERY PLAN` shows the prefix in parentheses: `(shop=? AND day>?)`. Your job is to
predict it.

Implement `useful`, which returns how many index columns narrow the search, counting from the left.
The query compares the columns in `equal` using `=`, and the columns in `ranges` using `<` or `>`.
Both lists are in arbitrary order, and no column appears in both.

1. A column in `equal` counts, and the next column may count too.
2. A column in `ranges` is the last one that counts.
3. Counting stops before a column that is in neither list.

Example: with an index on (shop, day, cents), `cents = 5 AND day > 3 AND shop = 1` uses 2 columns.

Before you start: in a phone book, where would you find everyone whose first name is Ann?

How it's tested: the tests try indexes of up to four columns, with every combination of conditions.
"""


def useful(index: list[str], equal: list[str], ranges: list[str]) -> int:
    raise NotImplementedError("step 1: iterate over the index columns from left to right")
