class Solution:
    def singleNumber(self, nums: list[int]) -> int:
        result = 0
        for bit in range(32):
            mask = 1 << bit
            if sum(1 for value in nums if value & mask) % 3:
                result |= mask
        # In two's complement, bit 31 has a negative weight.
        return result - (1 << 32) if result >> 31 else result
