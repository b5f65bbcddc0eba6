class Solution:
    def longestIncreasingPath(self, matrix: list[list[int]]) -> int:
        rows, columns = len(matrix), len(matrix[0])
        lengths = [[0] * columns for _ in range(rows)]

        # An increasing path can't return to a cell, so no visited set is needed.
        def longest_from(row: int, column: int) -> int:
            if not lengths[row][column]:
                rest = 0
                for r, c in (
                    (row - 1, column),
                    (row + 1, column),
                    (row, column - 1),
                    (row, column + 1),
                ):
                    if 0 <= r < rows and 0 <= c < columns and matrix[r][c] > matrix[row][column]:
                        rest = max(rest, longest_from(r, c))
                lengths[row][column] = 1 + rest
            return lengths[row][column]

        return max(longest_from(r, c) for r in range(rows) for c in range(columns))
