class Solution:
    def maxCoins(self, nums: list[int]) -> int:
        values = [1, *nums, 1]
        # best[left][right] is the score for bursting everything strictly between the two.
        best = [[0] * len(values) for _ in values]
        for distance in range(2, len(values)):
            for left in range(len(values) - distance):
                right = left + distance
                outer = values[left] * values[right]
                best[left][right] = max(
                    best[left][last] + outer * values[last] + best[last][right]
                    for last in range(left + 1, right)
                )
        return best[0][-1]
