class Solution:
    def solveNQueens(self, n: int) -> list[list[str]]:
        boards: list[list[str]] = []
        queens: list[int] = []  # The column of the queen in each row so far.
        rising: set[int] = set()
        falling: set[int] = set()

        def search(row: int, free_columns: set[int]) -> None:
            if row == n:
                boards.append(["." * column + "Q" + "." * (n - column - 1) for column in queens])
                return
            for column in free_columns:
                if row + column in rising or row - column in falling:
                    continue
                queens.append(column)
                rising.add(row + column)
                falling.add(row - column)
                search(row + 1, free_columns - {column})
                falling.remove(row - column)
                rising.remove(row + column)
                queens.pop()

        search(0, set(range(n)))
        return boards
