class Solution:
    def containsNearbyDuplicate(self, nums: list[int], k: int) -> bool:
        last_index: dict[int, int] = {}
        for i, value in enumerate(nums):
            if value in last_index and i - last_index[value] <= k:
                return True
            last_index[value] = i
        return False
