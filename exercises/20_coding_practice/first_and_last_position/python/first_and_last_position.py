"""Find First and Last Position of Element in Sorted Array

An index holds the timestamps of log entries in ascending order, and many entries can share a
timestamp. Return `[first, last]`, the first and last indexes at which `target` occurs in `nums`.

1. If `target` doesn't occur, return `[-1, -1]`.
2. `nums` has 0 to 100,000 values. All values, including `target`, are between -10^9 and 10^9.
3. Use O(log n) time, even if all of the values are equal.

Example: `searchRange([2, 4, 4, 4, 9], 4)` returns `[1, 3]`.

How it's tested: examples and random lists are checked against a linear scan. On 30,000 values, you
may read 200 elements. A slice counts as reading every element in it.
"""

# ruff: noqa: F403, F405, RUF100
from prelude import *  # LeetCode's usual imports.  # pyright: ignore


class Solution:
    def searchRange(self, nums: list[int], target: int) -> list[int]:
        raise NotImplementedError("step 1: search for each boundary separately")
