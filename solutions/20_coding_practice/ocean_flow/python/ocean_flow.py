class Solution:
    def pacificAtlantic(self, heights: list[list[int]]) -> list[list[int]]:
        rows, columns = len(heights), len(heights[0])

        def uphill_from(row: int, column: int) -> set[tuple[int, int]]:
            """Returns the cells that drain into this row or this column."""
            seen = {(row, c) for c in range(columns)} | {(r, column) for r in range(rows)}
            stack = list(seen)
            while stack:
                r, c = stack.pop()
                for y, x in (r + 1, c), (r, c + 1), (r - 1, c), (r, c - 1):
                    if 0 <= y < rows and 0 <= x < columns and (y, x) not in seen:
                        if heights[y][x] >= heights[r][c]:
                            seen.add((y, x))
                            stack.append((y, x))
            return seen

        both = uphill_from(0, 0) & uphill_from(rows - 1, columns - 1)
        return [[r, c] for r, c in sorted(both)]
