from __future__ import annotations

from collections import Counter

SIGNIFICANT_BITS = 8  # This makes 128 buckets for each power of two, so the error is below 1%.


def upper_bound(value: int) -> int:
    """Returns the largest value in the same bucket."""
    shift = max(0, value.bit_length() - SIGNIFICANT_BITS)
    return value | ((1 << shift) - 1)


class Histogram:
    def __init__(self) -> None:
        self.buckets: Counter[int] = Counter()
        self.largest = 0

    def record(self, value: int) -> None:
        self.buckets[upper_bound(value)] += 1
        self.largest = max(self.largest, value)

    def count(self) -> int:
        return sum(self.buckets.values())

    def percentile(self, thousandths: int) -> int | None:
        rank = (self.count() * thousandths + 999) // 1000
        for bound, count in sorted(self.buckets.items()):
            rank -= count
            if rank <= 0:
                return min(bound, self.largest)
        return None

    def merge(self, other: Histogram) -> None:
        self.buckets.update(other.buckets)
        self.largest = max(self.largest, other.largest)

    def record_corrected(self, value: int, interval: int) -> None:
        self.record(value)
        if interval:
            for missed in range(value - interval, interval - 1, -interval):
                self.record(missed)
