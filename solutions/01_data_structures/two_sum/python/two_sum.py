class Solution:
    def twoSum(self, nums: list[int], target: int) -> list[int]:
        seen: dict[int, int] = {}
        for i, amount in enumerate(nums):
            if target - amount in seen:
                return [seen[target - amount], i]
            seen[amount] = i
        return []
