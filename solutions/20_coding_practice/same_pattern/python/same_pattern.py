class Solution:
    def isIsomorphic(self, s: str, t: str) -> bool:
        forward: dict[str, str] = {}
        backward: dict[str, str] = {}
        for a, b in zip(s, t):
            if forward.setdefault(a, b) != b or backward.setdefault(b, a) != a:
                return False
        return True
