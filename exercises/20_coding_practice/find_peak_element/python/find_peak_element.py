"""Find Peak Element

A tuner needs a frequency at which the signal is stronger than at both neighboring frequencies.
Given the signal strengths `nums`, return the index of any peak.

1. A peak is greater than both of its neighbors. The first and last elements only have to be greater
   than the one neighbor that they have, and a single element is always a peak.
2. `nums` has 1 to 10,000 values, which are 32-bit integers. Neighboring values are never equal.
3. Use O(log n) time.

Example: `findPeakElement([1, 5, 2, 4, 3])` returns 1 or 3.

How it's tested: any peak is accepted, on examples and random lists. On 10,000 values, you may read
150 elements. A slice counts as reading every element in it.
"""

# ruff: noqa: F403, F405, RUF100
from prelude import *  # LeetCode's usual imports.  # pyright: ignore


class Solution:
    def findPeakElement(self, nums: list[int]) -> int:
        raise NotImplementedError("step 1: keep the half that must contain a peak")
