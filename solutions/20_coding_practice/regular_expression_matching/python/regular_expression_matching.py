class Solution:
    def isMatch(self, s: str, p: str) -> bool:
        # row[i] is whether the pattern so far matches the first i letters of the text.
        row = [True] + [False] * len(s)
        for j, symbol in enumerate(p):
            if symbol == "*":
                continue
            starred = p[j + 1 : j + 2] == "*"
            above, row = row, [starred and row[0]]
            for i, letter in enumerate(s):
                matches = symbol in (letter, ".")
                if starred:
                    # Either the token matches nothing, or it matches one more letter.
                    row.append(above[i + 1] or (matches and row[i]))
                else:
                    row.append(matches and above[i])
        return row[-1]
