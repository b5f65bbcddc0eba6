"""Valid Parentheses

Before a parser reads a configuration file, it checks that the brackets are balanced. Return whether
the brackets in `s` are.

1. Every closing bracket must close the most recent bracket that is still open, and the two must be
   of the same type.
2. Every opening bracket must be closed.
3. `s` has 1 to 2,000,000 characters, all from `()[]{}`. Use O(n) time.

Example: `"{[]}()"` is valid. `"([)]"` is not, because `)` appears where `]` was expected.

How it's tested: examples, all short strings and random longer ones are checked against a solution
that deletes adjacent pairs. The time for two million nested brackets is compared with the time for
a short string.
"""

# ruff: noqa: F403, F405, RUF100
from prelude import *  # LeetCode's usual imports.  # pyright: ignore


class Solution:
    def isValid(self, s: str) -> bool:
        raise NotImplementedError("step 1: keep the open brackets on a stack")
