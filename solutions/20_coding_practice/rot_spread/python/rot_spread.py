from itertools import product


class Solution:
    def orangesRotting(self, grid: list[list[int]]) -> int:
        cells = list(product(range(len(grid)), range(len(grid[0]))))
        fresh = {(r, c) for r, c in cells if grid[r][c] == 1}
        frontier = [(r, c) for r, c in cells if grid[r][c] == 2]
        minutes = 0
        while frontier and fresh:
            rotted = []
            for r, c in frontier:
                for cell in (r + 1, c), (r, c + 1), (r - 1, c), (r, c - 1):
                    if cell in fresh:
                        fresh.remove(cell)
                        rotted.append(cell)
            frontier = rotted
            minutes += 1
        return -1 if fresh else minutes
