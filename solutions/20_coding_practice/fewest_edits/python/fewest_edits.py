class Solution:
    def minDistance(self, word1: str, word2: str) -> int:
        # row[j] is the distance from the letters of word1 so far to the first j letters of word2.
        row = list(range(len(word2) + 1))
        for i, a in enumerate(word1):
            above, row = row, [i + 1]
            for j, b in enumerate(word2):
                delete, insert, align = above[j + 1] + 1, row[j] + 1, above[j] + (a != b)
                row.append(min(delete, insert, align))
        return row[-1]
