class Solution:
    def sortColors(self, nums: list[int]) -> None:
        # nums[:low] holds 0s, nums[low:i] holds 1s, and nums[high:] holds 2s.
        low, i, high = 0, 0, len(nums)
        while i < high:
            if nums[i] == 0:
                nums[low], nums[i] = nums[i], nums[low]
                low += 1
                i += 1
            elif nums[i] == 2:
                high -= 1
                nums[high], nums[i] = nums[i], nums[high]
            else:
                i += 1
