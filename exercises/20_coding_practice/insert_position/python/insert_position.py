"""Search Insert Position

An index page holds sorted keys, and a new key arrives. Return the index of `target` in `nums`, or
the index at which inserting it would keep `nums` sorted.

1. `nums` has 1 to 10,000 distinct values in ascending order. All values, including `target`, are
   between -10,000 and 10,000.
2. If every value is less than `target`, return the length of the list.
3. Use O(log n) time. `bisect_left` passes, but interviewers ask for the loop, so write it yourself.

Example: in `[10, 20, 30]`, 20 belongs at index 1, 25 at index 2 and 99 at index 3.

Interview sites such as LeetCode wrap the answer in `class Solution`, so our coding problems do too.
Write the method like any other function, and ignore `self`. To call it, create an instance first:
`Solution().searchInsert([10, 20, 30], 25)`.

How it's tested: examples and random lists are checked against a linear scan. On 10,000 values, you
may read 100 elements. A slice counts as reading every element in it.
"""

# ruff: noqa: F403, F405, RUF100
from prelude import *  # LeetCode's usual imports.  # pyright: ignore


class Solution:
    def searchInsert(self, nums: list[int], target: int) -> int:
        raise NotImplementedError("step 1: halve the range of possible indexes until one is left")
