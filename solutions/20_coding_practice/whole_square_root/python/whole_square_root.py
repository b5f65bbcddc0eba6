class Solution:
    def mySqrt(self, x: int) -> int:
        low, high = 0, x + 1  # low is small enough, and high is too large.
        while high - low > 1:
            middle = (low + high) // 2
            if middle * middle <= x:
                low = middle
            else:
                high = middle
        return low
