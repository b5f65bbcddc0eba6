class Solution:
    def maxSubArray(self, nums: list[int]) -> int:
        best, ending_here = nums[0], 0
        for value in nums:
            ending_here = max(ending_here + value, value)
            best = max(best, ending_here)
        return best
