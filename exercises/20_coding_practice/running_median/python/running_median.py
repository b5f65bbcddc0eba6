"""Find Median from Data Stream

Measurements arrive one at a time, and a dashboard shows their median. Implement `MedianFinder`.

1. `addNum` adds a value between -100,000 and 100,000. Values may repeat.
2. `findMedian` returns the middle value in sorted order. For an even number of values, it returns
   the mean of the two middle values. It is never called before the first `addNum`.
3. Don't sort or scan the values for each call. Aim for O(log n) time in `addNum` and O(1) in
   `findMedian`. `bisect.insort` passes at this size, but it takes O(n) time.

Example: after `addNum(6)` and `addNum(1)`, `findMedian()` returns 3.5. After `addNum(9)`, it
returns 6.

How it's tested: sequences of operations are checked by sorting. In streams of up to 32,000 values,
the median is read after each one, and the time per call may grow only slowly.
"""

# ruff: noqa: F403, F405, RUF100
from prelude import *  # LeetCode's usual imports.  # pyright: ignore


class MedianFinder:
    def __init__(self) -> None:
        raise NotImplementedError("step 1: keep the lower and upper halves in heaps")

    def addNum(self, num: int) -> None:
        raise NotImplementedError("step 2: add the value and rebalance the halves")

    def findMedian(self) -> float:
        raise NotImplementedError("step 3: read the tops of the heaps")
