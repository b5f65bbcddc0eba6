"""Pow(x, n)

Compound growth over many periods raises a number to a huge power. Return `x` to the power of `n`.

1. `x` is a float between -100 and 100, exclusive, and `n` is any signed 32-bit integer.
2. If `n` is 0, return 1. If `n` is negative, return the reciprocal of `x` to the power of `-n`.
3. `x` is 0 only if `n` is positive, and the result is between -10,000 and 10,000.
4. Use O(log n) multiplications. Don't call the built-in `pow` or `math.pow`, and use `**` only with
   a constant exponent.

Example: `myPow(2.0, 11)` returns 2048.0, and `myPow(2.0, -3)` returns 0.125.

How it's tested: examples and random inputs must be within 0.00001 of `x**n`. An exponent of 2^31 -
1 is far too large for a loop over it, and your source code is checked for rule 4.
"""

# ruff: noqa: F403, F405, RUF100
from prelude import *  # LeetCode's usual imports.  # pyright: ignore


class Solution:
    def myPow(self, x: float, n: int) -> float:
        raise NotImplementedError(
            "step 1: square repeatedly, and handle one bit of the exponent at a time"
        )
