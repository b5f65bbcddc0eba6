class Solution:
    def canPartition(self, nums: list[int]) -> bool:
        half, odd = divmod(sum(nums), 2)
        if odd:
            return False
        reachable = [True] + [False] * half
        for size in nums:
            # Going from high to low uses each job at most once.
            for total in range(half, size - 1, -1):
                if reachable[total - size]:
                    reachable[total] = True
        return reachable[half]
