import heapq


class MedianFinder:
    def __init__(self) -> None:
        self.lower: list[int] = []  # A max-heap, by negation. It may have one extra value.
        self.upper: list[int] = []

    def addNum(self, num: int) -> None:
        # Passing the value through one half yields the value that belongs in the other.
        if len(self.lower) == len(self.upper):
            heapq.heappush(self.lower, -heapq.heappushpop(self.upper, num))
        else:
            heapq.heappush(self.upper, -heapq.heappushpop(self.lower, -num))

    def findMedian(self) -> float:
        if len(self.lower) > len(self.upper):
            return -self.lower[0]
        return (-self.lower[0] + self.upper[0]) / 2
