from heapq import heappop, heappush


class Solution:
    def minimumEffortPath(self, heights: list[list[int]]) -> int:
        rows, columns = len(heights), len(heights[0])
        done = set()
        heap = [(0, 0, 0)]
        while True:
            effort, r, c = heappop(heap)
            if (r, c) == (rows - 1, columns - 1):
                return effort
            if (r, c) in done:
                continue
            done.add((r, c))
            for y, x in (r + 1, c), (r, c + 1), (r - 1, c), (r, c - 1):
                if 0 <= y < rows and 0 <= x < columns and (y, x) not in done:
                    step = abs(heights[y][x] - heights[r][c])
                    heappush(heap, (max(effort, step), y, x))
