import heapq
from collections import Counter, deque


class Solution:
    def leastInterval(self, tasks: list[str], n: int) -> int:
        available = [-count for count in Counter(tasks).values()]  # Negated for a max-heap.
        heapq.heapify(available)
        cooling: deque[tuple[int, int]] = deque()  # (time when available, tasks left)
        time = 0
        while available or cooling:
            if not available:
                time = cooling[0][0]  # Skip the idle slots.
            if cooling and cooling[0][0] == time:
                heapq.heappush(available, -cooling.popleft()[1])
            left = -heapq.heappop(available) - 1
            time += 1
            if left:
                cooling.append((time + n, left))
        return time
