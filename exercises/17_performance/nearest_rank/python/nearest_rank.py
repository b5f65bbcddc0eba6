"""Latency percentiles: p50, p95 and p99

You have the response times from a load test, in the order in which they were measured. The average
looks fine. Find out what the slowest requests looked like.

Implement `percentile`, where `percent` is an integer from 0 to 100.

1. The result is the smallest value in the list such that at least `percent` percent of all values
   are less than or equal to it.
2. For 0 percent, the result is the minimum.
3. For an empty list, the result is `None`.
4. Don't modify the caller's list.

Example: for 1, 1, 1, 1, 1, 50, 40, 30, 20, 10, p50 is 1, p51 is 10, and p95 is 50.

Before you start: 95 percent of ten values is nine and a half. Are nine enough?

How it's tested: the tests check every percentage on 100 values, and compare random lists with a
model that counts the values.
"""

from __future__ import annotations


def percentile(values: list[int], percent: int) -> int | None:
    raise NotImplementedError("step 1: sort a copy, and compute the rank")
