class Solution:
    def searchRange(self, nums: list[int], target: int) -> list[int]:
        def first_above(bound: int) -> int:
            low, high = 0, len(nums)
            while low < high:
                middle = (low + high) // 2
                if nums[middle] > bound:
                    high = middle
                else:
                    low = middle + 1
            return low

        # For integers, `value > target - 1` is the same as `value >= target`.
        start, end = first_above(target - 1), first_above(target)
        return [start, end - 1] if start < end else [-1, -1]
