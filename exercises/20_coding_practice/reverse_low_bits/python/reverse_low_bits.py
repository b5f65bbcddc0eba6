"""Reverse Bits

Some wire formats send the least significant bit first, and others send the most significant bit
first. Reverse the bits of the 32-bit field `n`, and return the result as an integer.

1. Swap bit 0 with bit 31, bit 1 with bit 30, and so on.
2. Leading zeros are reversed too, so they become trailing zeros.
3. Both `n` and the result are unsigned, between 0 and 2^32 - 1.

Example: 6 is `110` in binary, preceded by 29 zeros. The result is `011` followed by 29 zeros, which
is 1,610,612,736.

How it's tested: single bits, all zeros, all ones and random numbers are checked by reversing a
binary string.
"""

# ruff: noqa: F403, F405, RUF100
from prelude import *  # LeetCode's usual imports.  # pyright: ignore


class Solution:
    def reverseBits(self, n: int) -> int:
        raise NotImplementedError("step 1: move the bits into the result one at a time")
