class NumArray:
    def __init__(self, nums: list[int]) -> None:
        self.prefix = [0]  # prefix[i] is the sum of the first i values.
        for value in nums:
            self.prefix.append(self.prefix[-1] + value)

    def sumRange(self, left: int, right: int) -> int:
        return self.prefix[right + 1] - self.prefix[left]
