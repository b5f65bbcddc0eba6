class Solution:
    def rotate(self, matrix: list[list[int]]) -> None:
        # Transposing and then reversing each row moves (r, c) to (c, n - 1 - r).
        for r in range(len(matrix)):
            for c in range(r):
                matrix[r][c], matrix[c][r] = matrix[c][r], matrix[r][c]
        for row in matrix:
            row.reverse()
