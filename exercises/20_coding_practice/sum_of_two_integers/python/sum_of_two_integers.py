"""Sum of Two Integers

You are emulating a processor that has logic gates but no adder. Return the sum of `a` and `b` using
bitwise operators.

1. Both numbers are between -1,000 and 1,000.
2. Don't add or subtract with `+`, `-`, `sum` or the `operator` module. Constants such as `-1` and
   `2**32 - 1` are fine.

Python's integers have no fixed width, and a negative one behaves as if it had infinitely many
leading 1 bits. A carry never falls off the end unless you apply a mask.

Example: `getSum(5, 7)` returns 12. In binary, 0101 plus 0111 is 1100.

How it's tested: examples and random pairs are checked against `+`, and your source code is checked
for rule 2.
"""

# ruff: noqa: F403, F405, RUF100
from prelude import *  # LeetCode's usual imports.  # pyright: ignore


class Solution:
    def getSum(self, a: int, b: int) -> int:
        raise NotImplementedError("step 1: separate the sum bits from the carries")
