from math import inf


class Solution:
    def eraseOverlapIntervals(self, intervals: list[list[int]]) -> int:
        canceled, free_at = 0, -inf
        for start, end in sorted(intervals, key=lambda interval: interval[1]):
            if start >= free_at:
                free_at = end
            else:
                canceled += 1
        return canceled
