import heapq


class Solution:
    def lastStoneWeight(self, stones: list[int]) -> int:
        heap = [-weight for weight in stones]  # heapq is a min-heap, so negate the weights.
        heapq.heapify(heap)
        while len(heap) > 1:
            difference = heapq.heappop(heap) - heapq.heappop(heap)
            if difference:
                heapq.heappush(heap, difference)
        return -heap[0] if heap else 0
