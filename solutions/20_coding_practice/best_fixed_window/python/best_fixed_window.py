class Solution:
    def findMaxAverage(self, nums: list[int], k: int) -> float:
        best = total = sum(nums[i] for i in range(k))
        for i in range(k, len(nums)):
            total += nums[i] - nums[i - k]
            best = max(best, total)
        return best / k
