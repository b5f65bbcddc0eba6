class Solution:
    def maxProduct(self, nums: list[int]) -> int:
        best = nums[0]
        smallest = largest = 1
        for gain in nums:
            # A negative gain turns the smallest product into the largest.
            products = (gain, gain * smallest, gain * largest)
            smallest, largest = min(products), max(products)
            best = max(best, largest)
        return best
