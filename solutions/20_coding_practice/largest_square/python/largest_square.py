class Solution:
    def maximalSquare(self, matrix: list[list[str]]) -> int:
        best = 0
        # sides[j + 1] is the side of the largest square with its bottom right corner in column j.
        sides = [0] * (len(matrix[0]) + 1)
        for row in matrix:
            above, sides = sides, [0]
            for j, cell in enumerate(row):
                sides.append(1 + min(above[j], above[j + 1], sides[j]) if cell == "1" else 0)
            best = max(best, max(sides))
        return best * best
