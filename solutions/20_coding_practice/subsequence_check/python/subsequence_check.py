class Solution:
    def isSubsequence(self, s: str, t: str) -> bool:
        matched = 0
        for char in t:
            if matched < len(s) and s[matched] == char:
                matched += 1
        return matched == len(s)
