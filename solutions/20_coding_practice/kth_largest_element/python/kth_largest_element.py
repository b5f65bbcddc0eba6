import random


class Solution:
    def findKthLargest(self, nums: list[int], k: int) -> int:
        target = len(nums) - k
        low, high = 0, len(nums)
        while True:
            pivot = nums[random.randrange(low, high)]
            # Afterward, nums[start:end] holds the values that equal the pivot.
            start, i, end = low, low, high
            while i < end:
                if nums[i] < pivot:
                    nums[start], nums[i] = nums[i], nums[start]
                    start += 1
                    i += 1
                elif nums[i] > pivot:
                    end -= 1
                    nums[end], nums[i] = nums[i], nums[end]
                else:
                    i += 1
            if target < start:
                high = start
            elif target >= end:
                low = end
            else:
                return pivot
