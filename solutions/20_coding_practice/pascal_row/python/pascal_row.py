class Solution:
    def getRow(self, rowIndex: int) -> list[int]:
        row = [1] * (rowIndex + 1)
        for n in range(2, rowIndex + 1):
            # Go from right to left, so that row[k - 1] is still from the previous row.
            for k in range(n - 1, 0, -1):
                row[k] += row[k - 1]
        return row
