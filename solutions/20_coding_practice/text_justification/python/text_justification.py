def spread(words: list[str], width: int) -> str:
    if len(words) == 1:
        return words[0].ljust(width)
    gap, extra = divmod(width - sum(map(len, words)), len(words) - 1)
    padded = [word + " " * (gap + (i < extra)) for i, word in enumerate(words[:-1])]
    return "".join(padded) + words[-1]


class Solution:
    def fullJustify(self, words: list[str], maxWidth: int) -> list[str]:
        lines = []
        line: list[str] = []
        used = 0  # The width of the line's words, with one space after each.
        for word in words:
            if used + len(word) > maxWidth:
                lines.append(spread(line, maxWidth))
                line, used = [], 0
            line.append(word)
            used += len(word) + 1
        lines.append(" ".join(line).ljust(maxWidth))
        return lines
