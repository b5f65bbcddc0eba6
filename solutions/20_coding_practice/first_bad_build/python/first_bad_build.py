def isBadVersion(version: int) -> bool:
    """The tests replace this function."""
    raise NotImplementedError


class Solution:
    def firstBadVersion(self, n: int) -> int:
        low, high = 1, n
        while low < high:
            middle = (low + high) // 2
            if isBadVersion(middle):
                high = middle
            else:
                low = middle + 1
        return low
