class Solution:
    def isValidSudoku(self, board: list[list[str]]) -> bool:
        # Bit d of a mask is set once digit d has been seen.
        rows, columns, boxes = [0] * 9, [0] * 9, [0] * 9
        for r, row in enumerate(board):
            for c, cell in enumerate(row):
                if cell == ".":
                    continue
                bit, box = 1 << int(cell), r // 3 * 3 + c // 3
                if (rows[r] | columns[c] | boxes[box]) & bit:
                    return False
                rows[r] |= bit
                columns[c] |= bit
                boxes[box] |= bit
        return True
