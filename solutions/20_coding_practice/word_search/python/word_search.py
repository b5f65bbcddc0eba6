class Solution:
    def exist(self, board: list[list[str]], word: str) -> bool:
        rows, columns = len(board), len(board[0])
        path: set[tuple[int, int]] = set()

        def search(r: int, c: int, i: int) -> bool:
            if not (0 <= r < rows and 0 <= c < columns):
                return False
            if (r, c) in path or board[r][c] != word[i]:
                return False
            if i == len(word) - 1:
                return True
            path.add((r, c))
            neighbors = [(r - 1, c), (r + 1, c), (r, c - 1), (r, c + 1)]
            found = any(search(row, column, i + 1) for row, column in neighbors)
            path.remove((r, c))
            return found

        return any(search(r, c, 0) for r in range(rows) for c in range(columns))
