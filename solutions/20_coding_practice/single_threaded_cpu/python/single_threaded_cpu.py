import heapq


class Solution:
    def getOrder(self, tasks: list[list[int]]) -> list[int]:
        upcoming = sorted(range(len(tasks)), key=lambda i: tasks[i][0], reverse=True)
        waiting: list[tuple[int, int]] = []  # A min-heap of (duration, index).
        order = []
        now = 0
        while upcoming or waiting:
            if not waiting:
                now = max(now, tasks[upcoming[-1]][0])
            while upcoming and tasks[upcoming[-1]][0] <= now:
                index = upcoming.pop()
                heapq.heappush(waiting, (tasks[index][1], index))
            duration, index = heapq.heappop(waiting)
            order.append(index)
            now += duration
        return order
