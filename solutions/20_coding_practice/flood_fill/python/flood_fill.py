class Solution:
    def floodFill(self, image: list[list[int]], sr: int, sc: int, color: int) -> list[list[int]]:
        old = image[sr][sc]
        if old == color:
            return image
        image[sr][sc] = color  # The new color also marks a cell as visited.
        pending = [(sr, sc)]
        while pending:
            row, col = pending.pop()
            for r, c in ((row - 1, col), (row + 1, col), (row, col - 1), (row, col + 1)):
                if 0 <= r < len(image) and 0 <= c < len(image[0]) and image[r][c] == old:
                    image[r][c] = color
                    pending.append((r, c))
        return image
