import random
from bisect import bisect_right
from itertools import accumulate


class Solution:
    def __init__(self, w: list[int]) -> None:
        self.ends = list(accumulate(w))  # Index i owns the w[i] tickets just below ends[i].

    def pickIndex(self) -> int:
        ticket = random.randrange(self.ends[-1])
        return bisect_right(self.ends, ticket)
