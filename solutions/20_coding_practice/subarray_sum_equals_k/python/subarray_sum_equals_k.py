class Solution:
    def subarraySum(self, nums: list[int], k: int) -> int:
        seen = {0: 1}  # How often each prefix sum has occurred, including the empty prefix.
        total = count = 0
        for value in nums:
            total += value
            count += seen.get(total - k, 0)
            seen[total] = seen.get(total, 0) + 1
        return count
