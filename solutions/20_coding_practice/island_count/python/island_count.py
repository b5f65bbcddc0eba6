from itertools import product


class Solution:
    def numIslands(self, grid: list[list[str]]) -> int:
        rows, columns = len(grid), len(grid[0])
        islands = 0
        for row, column in product(range(rows), range(columns)):
            if grid[row][column] == "1":
                islands += 1
                grid[row][column] = "0"  # Visited land becomes water.
                stack = [(row, column)]
                while stack:
                    r, c = stack.pop()
                    for y, x in (r + 1, c), (r, c + 1), (r - 1, c), (r, c - 1):
                        if 0 <= y < rows and 0 <= x < columns and grid[y][x] == "1":
                            grid[y][x] = "0"
                            stack.append((y, x))
        return islands
