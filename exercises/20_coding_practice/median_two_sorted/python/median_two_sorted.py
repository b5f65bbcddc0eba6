"""Median of Two Sorted Arrays

Two machines each keep their measurements in ascending order, in `nums1` and `nums2`. Return the
median of all of the values together.

1. The median is the middle value in sorted order, including duplicates. For an even number of
   values, it is the mean of the two middle values.
2. Either list may be empty, but not both. Each has up to 20,000 values between -10^6 and 10^6.
3. Use O(log(m + n)) time for lists of m and n values. Merging them is too slow.

Example: `findMedianSortedArrays([1, 3, 9], [6])` returns 4.5, the mean of 3 and 6.

How it's tested: examples and random lists are checked by sorting. On large lists, you may read 300
elements of each. A slice counts as reading every element in it.
"""

# ruff: noqa: F403, F405, RUF100
from prelude import *  # LeetCode's usual imports.  # pyright: ignore


class Solution:
    def findMedianSortedArrays(self, nums1: list[int], nums2: list[int]) -> float:
        raise NotImplementedError("step 1: search for the point that splits both lists")
