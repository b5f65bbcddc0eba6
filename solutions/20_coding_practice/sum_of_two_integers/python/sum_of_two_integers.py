MASK = 0xFFFFFFFF
SIGN_BIT = 1 << 31


class Solution:
    def getSum(self, a: int, b: int) -> int:
        total, carry = a & MASK, b & MASK
        while carry:
            total, carry = total ^ carry, ((total & carry) << 1) & MASK
        # A negative Python integer has a 1 in every position above the 32 bits.
        return total | ~MASK if total & SIGN_BIT else total
