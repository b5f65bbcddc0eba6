class Solution:
    def spiralOrder(self, matrix: list[list[int]]) -> list[int]:
        cells: list[int] = []
        # The unread cells are in range(top, bottom) and range(left, right).
        top, bottom, left, right = 0, len(matrix), 0, len(matrix[0])
        while top < bottom and left < right:
            cells.extend(matrix[top][c] for c in range(left, right))
            top += 1
            cells.extend(matrix[r][right - 1] for r in range(top, bottom))
            right -= 1
            if top == bottom or left == right:
                break
            cells.extend(matrix[bottom - 1][c] for c in reversed(range(left, right)))
            bottom -= 1
            cells.extend(matrix[r][left] for r in reversed(range(top, bottom)))
            left += 1
        return cells
