from collections import defaultdict
from heapq import heappop, heappush


class Solution:
    def networkDelayTime(self, times: list[list[int]], n: int, k: int) -> int:
        links = defaultdict(list)
        for source, target, delay in times:
            links[source].append((target, delay))
        arrival: dict[int, int] = {}
        heap = [(0, k)]
        while heap:
            time, host = heappop(heap)
            if host in arrival:
                continue
            arrival[host] = time
            for target, delay in links[host]:
                heappush(heap, (time + delay, target))
        return max(arrival.values()) if len(arrival) == n else -1
