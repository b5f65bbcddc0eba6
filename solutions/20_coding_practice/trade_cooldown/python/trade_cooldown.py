class Solution:
    def maxProfit(self, prices: list[int]) -> int:
        # The best balance when holding a share, right after a sale, and when free to buy.
        holding, sold, free = -prices[0], 0, 0
        for price in prices[1:]:
            holding, sold, free = max(holding, free - price), holding + price, max(free, sold)
        return max(sold, free)
