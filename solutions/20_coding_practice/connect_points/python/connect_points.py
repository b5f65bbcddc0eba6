class Solution:
    def minCostConnectPoints(self, points: list[list[int]]) -> int:
        (x, y), *rest = points
        # Each remaining site, with the cost of its cheapest cable to the network.
        remaining = [(abs(a - x) + abs(b - y), a, b) for a, b in rest]
        total = 0
        while remaining:
            cost, x, y = nearest = min(remaining)
            remaining.remove(nearest)
            total += cost
            remaining = [(min(old, abs(a - x) + abs(b - y)), a, b) for old, a, b in remaining]
        return total
