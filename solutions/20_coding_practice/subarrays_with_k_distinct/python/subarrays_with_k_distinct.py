class Solution:
    def subarraysWithKDistinct(self, nums: list[int], k: int) -> int:
        def at_most(limit: int) -> int:
            counts: dict[int, int] = {}
            start = total = 0
            for end, value in enumerate(nums):
                counts[value] = counts.get(value, 0) + 1
                while len(counts) > limit:
                    counts[nums[start]] -= 1
                    if counts[nums[start]] == 0:
                        del counts[nums[start]]
                    start += 1
                total += end - start + 1
            return total

        return at_most(k) - at_most(k - 1)
