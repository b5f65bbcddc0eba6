class Solution:
    def splitArray(self, nums: list[int], k: int) -> int:
        def parts_needed(limit: int) -> int:
            parts, total = 1, 0
            for size in nums:
                if total + size > limit:
                    parts, total = parts + 1, 0
                total += size
            return parts

        low, high = max(nums), sum(nums)
        while low < high:
            limit = (low + high) // 2
            if parts_needed(limit) <= k:
                high = limit
            else:
                low = limit + 1
        return low
