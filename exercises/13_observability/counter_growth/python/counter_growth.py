"""Counter increase with counter resets

A request counter read 130 a minute ago, and now it reads 40. The service didn't handle -90
requests. It restarted and began counting from 0 again.

Implement `growth`, which takes the samples of a counter, oldest first, and returns its increase.
All samples are finite and non-negative.

1. The increase is the sum of the deltas between consecutive samples.
2. A sample that is lower than the previous one indicates a counter reset, so its delta is measured
   from 0.
3. With fewer than two samples there is no delta, so return `None`.

Example: the samples 130, 160, 10, 40 have the deltas 30, 10 and 30, so the increase is 70.

Before you start: why does the 10 count toward the increase when the 130 doesn't?

How it's tested: the tests use examples, and compare random counters with a model.
"""

from __future__ import annotations


def growth(samples: list[float]) -> float | None:
    raise NotImplementedError("step 1: sum the deltas")
