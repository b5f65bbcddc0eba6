class Solution:
    def minCostClimbingStairs(self, cost: list[int]) -> int:
        two_below = one_below = 0  # The cheapest totals for standing on those stairs.
        for price in cost:
            two_below, one_below = one_below, price + min(two_below, one_below)
        return min(two_below, one_below)
