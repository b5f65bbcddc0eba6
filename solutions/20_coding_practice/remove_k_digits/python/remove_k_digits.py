class Solution:
    def removeKdigits(self, num: str, k: int) -> str:
        kept: list[str] = []
        for digit in num:
            while k and kept and kept[-1] > digit:
                kept.pop()
                k -= 1
            kept.append(digit)
        # If removals remain, the digits are in ascending order, so the last ones are the largest.
        del kept[len(kept) - k :]
        return "".join(kept).lstrip("0") or "0"
