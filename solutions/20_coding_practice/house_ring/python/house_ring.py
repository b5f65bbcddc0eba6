class Solution:
    def rob(self, nums: list[int]) -> int:
        def best_in_line(offers: list[int]) -> int:
            taken = skipped = 0
            for offer in offers:
                taken, skipped = skipped + offer, max(taken, skipped)
            return max(taken, skipped)

        if len(nums) == 1:
            return nums[0]
        return max(best_in_line(nums[1:]), best_in_line(nums[:-1]))
