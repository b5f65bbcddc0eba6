"""Search in Rotated Sorted Array

A ring buffer holds increasing sequence numbers. After it wraps around, the smallest number may be
anywhere in the underlying list. Return the index of `target` in `nums`, or -1 if it isn't there.

1. The values are distinct. They were sorted in ascending order, and then some number of them,
   possibly zero, were moved from the front to the back.
2. `nums` has 1 to 10,000 values. All values, including `target`, are between -10,000 and 10,000.
3. Use O(log n) time.

Example: `search([40, 50, 10, 20, 30], 20)` returns 3.

How it's tested: every rotation of some small lists is checked against a linear scan. On 10,000
values, you may read 200 elements. A slice counts as reading every element in it.
"""

# ruff: noqa: F403, F405, RUF100
from prelude import *  # LeetCode's usual imports.  # pyright: ignore


class Solution:
    def search(self, nums: list[int], target: int) -> int:
        raise NotImplementedError("step 1: decide which half is sorted")
