from bisect import bisect_right


class Solution:
    def jobScheduling(self, startTime: list[int], endTime: list[int], profit: list[int]) -> int:
        jobs = sorted(zip(endTime, startTime, profit))
        ends = [end for end, _, _ in jobs]
        best = [0]  # best[i] is the maximum profit from the first i jobs.
        for _, start, earned in jobs:
            compatible = bisect_right(ends, start)
            best.append(max(best[-1], best[compatible] + earned))
        return best[-1]
