class Solution:
    def numDecodings(self, s: str) -> int:
        # The counts for the prefixes that end two digits and one digit before the current end.
        two_back, one_back = 0, 1
        for i, digit in enumerate(s):
            ways = one_back if digit != "0" else 0
            if i > 0 and 10 <= int(s[i - 1 : i + 1]) <= 26:
                ways += two_back
            two_back, one_back = one_back, ways
        return one_back
