"""An HDR latency histogram and coordinated omission

Twenty load generators measure millions of response times. You want percentiles across all of them,
without storing the individual values. Implement a high dynamic range (HDR) histogram, which is
accurate to 1% at every scale. Values are integers from 0 to 2**40.

1. `record` adds a value, and `count` returns the number of values.
2. `percentile` takes thousandths, from 0 to 1,000, so p99 is 990. The true percentile of n sorted
   values is the one at rank n * thousandths / 1000, rounded up and at least 1.
3. If the true percentile is v, the result is an integer from v to `v + v // 100`, inclusive.
4. The result never exceeds the largest recorded value.
5. If there are no values, the result is `None`.
6. After `merge(other)`, all results are the same as if the other histogram's values had been
   recorded in this one.
7. The two histograms stay independent, and `other` doesn't change.
8. `record_corrected` records the value, and also the value minus 1, 2, 3, ... times `interval`, as
   long as the result is at least `interval`. With an interval of 0, it records nothing extra.
9. A histogram uses at most 2 MiB, however many values are recorded or merged.

Example: a true p99 of 5,000 may be reported as anything from 5,000 to 5,050. `record_corrected(35,
10)` records 35, 25 and 15. The extra values stand for the requests that a stalled load generator
failed to send, an error known as coordinated omission.

How it's tested: the tests compare your results with sorted lists, check values around every power
of two, and simulate a server that stalls. They also check that memory stops growing once a range of
values has been covered.
"""

from __future__ import annotations


class Histogram:
    def __init__(self) -> None:
        raise NotImplementedError("step 1: set up the counters")

    def record(self, value: int) -> None:
        raise NotImplementedError("step 2: find the value's bucket and count it")

    def count(self) -> int:
        raise NotImplementedError("step 3: return the number of values")

    def percentile(self, thousandths: int) -> int | None:
        raise NotImplementedError("step 4: add up the buckets until you reach the rank")

    def merge(self, other: Histogram) -> None:
        raise NotImplementedError("step 5: add the other histogram's counts")

    def record_corrected(self, value: int, interval: int) -> None:
        raise NotImplementedError("step 6: backfill the requests that were never sent")
