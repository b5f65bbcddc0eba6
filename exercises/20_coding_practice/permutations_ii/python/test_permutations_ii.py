import itertools
from itertools import permutations

from practice import Problem, Rejected, TestCase, any_order, cases


def few_permutations(*args):
    for count, permutation in enumerate(permutations(*args)):
        if count > 100_000:
            raise Rejected("generated more than 100,000 permutations")
        yield permutation


def call(method, nums):
    """Limits `itertools.permutations`, because a time limit can't interrupt a loop in C."""
    itertools.permutations = few_permutations
    if limited.module.permutations is permutations:
        limited.module.permutations = few_permutations
    try:
        return method(nums)
    finally:
        itertools.permutations = permutations


check = Problem(__file__, "permuteUnique").check
limited = Problem(__file__, "permuteUnique", call=call)


class Tests(TestCase):
    def test_distinct_values(self):
        check([0], expected=[[0]])
        check([10, -10], expected=any_order([[-10, 10], [10, -10]]))

    def test_lists_each_permutation_once(self):
        check([5, 5], expected=[[5, 5]])
        check([8, 3, 8], expected=any_order([[3, 8, 8], [8, 3, 8], [8, 8, 3]]))

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(100, 6):
            nums = rng.choices([-1, 0, 1, 10], k=size)
            check(nums, expected=any_order([list(p) for p in sorted(set(permutations(nums)))]))

    def test_many_duplicates_are_fast_enough(self):
        rows = [[(i == a) + 2 * (i == b) for i in range(12)] for a, b in permutations(range(12), 2)]
        limited.check([0, 2, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0], expected=any_order(rows), seconds=1)
