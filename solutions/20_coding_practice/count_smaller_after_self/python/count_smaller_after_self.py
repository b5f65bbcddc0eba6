class Solution:
    def countSmaller(self, nums: list[int]) -> list[int]:
        counts = [0] * len(nums)

        def merge_sort(start: int, end: int) -> list[int]:
            """Returns the indexes in this range, ordered by their values."""
            if end - start == 1:
                return [start]
            middle = (start + end) // 2
            left, right = merge_sort(start, middle), merge_sort(middle, end)
            merged = []
            taken = 0
            for i in left:
                while taken < len(right) and nums[right[taken]] < nums[i]:
                    merged.append(right[taken])
                    taken += 1
                counts[i] += taken
                merged.append(i)
            return merged + right[taken:]

        merge_sort(0, len(nums))
        return counts
