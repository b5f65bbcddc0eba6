from math import inf


class Solution:
    def findCheapestPrice(
        self, n: int, flights: list[list[int]], src: int, dst: int, k: int
    ) -> int:
        prices = {src: 0}
        for _ in range(k + 1):
            previous = prices.copy()
            for a, b, price in flights:
                if a in previous and previous[a] + price < prices.get(b, inf):
                    prices[b] = previous[a] + price
        return prices.get(dst, -1)
