class Solution:
    def findContentChildren(self, g: list[int], s: list[int]) -> int:
        appetites = sorted(g)
        served = 0
        for size in sorted(s):
            if served < len(appetites) and appetites[served] <= size:
                served += 1
        return served
