"""Find the first out-of-order timestamp in an array

A server writes one timestamped log line per request. One night the system clock is adjusted, and
the timestamps jump backward. Your job is to find where that happened. `first_step_back` takes the
timestamps as a list of integers, in the order they appear in the log.

1. A timestamp is out of order if it is less than the one immediately before it. Equal timestamps
   are not out of order.
2. Return the index of the first out-of-order timestamp, counting from 0.
3. If there isn't one, return `None`. That includes an empty list.
4. Go through the list once, without changing it, and stop as soon as you have the answer.

Example: `first_step_back([10, 12, 12, 11, 15, 14])` returns 3.

    index       0   1   2   3   4   5
    timestamp  10  12  12  11  15  14

The 11 is less than the 12 before it. The 14 is also out of order, but it isn't the first.

To get started, replace the `raise` line below with your code and save the file. If a test fails,
you'll see its input, the expected result and yours, along with anything that you `print`. If you
get stuck, run `backlings hint`.

In the `def` line, `list[int]` and `-> int | None` are type hints: the function takes a list of
integers, and returns an integer or `None`. You don't have to add any to your own code.

How it's tested: there are examples for each rule, plus every list of up to 5 timestamps drawn from
3 values. For rule 4, the tests allow two comparisons per timestamp, up to and including the first
one that is out of order.
"""

from __future__ import annotations


def first_step_back(times: list[int]) -> int | None:
    raise NotImplementedError("step 1: compare each timestamp with the one before it")
