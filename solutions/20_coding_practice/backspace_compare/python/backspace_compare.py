from collections.abc import Iterator


def remaining_backward(keys: str) -> Iterator[str]:
    pending = 0
    for key in reversed(keys):
        if key == "#":
            pending += 1
        elif pending:
            pending -= 1
        else:
            yield key


class Solution:
    def backspaceCompare(self, s: str, t: str) -> bool:
        a, b = remaining_backward(s), remaining_backward(t)
        return all(letter == next(b, None) for letter in a) and next(b, None) is None
