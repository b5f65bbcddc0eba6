from random import Random

from practice import Problem, TestCase, cases

check = Problem(__file__, "findKthLargest").check


class Tests(TestCase):
    def test_counts_from_the_largest(self):
        check([4, 9, -1], 1, expected=9)
        check([4, 9, -1], 3, expected=-1)
        check([10_000, -10_000], 1, expected=10_000)
        check([10_000, -10_000], 2, expected=-10_000)

    def test_duplicates_count_separately(self):
        check([4, 9, 1, 9, 6], 3, expected=6)

    def test_matches_sorting_on_random_lists(self):
        for rng, size in cases(300, 14):
            nums, k = rng.choices(range(-6, 7), k=size), rng.randint(1, size)
            check(nums, k, expected=sorted(nums)[-k])

    def test_distinct_values_are_fast_enough(self):
        nums = list(range(-10_000, 10_000))
        check(Random(1).sample(nums, 20_000), 10_000, expected=0, seconds=1)
        check(nums, 10_000, expected=0, seconds=1)
        check(nums[::-1], 20_000, expected=-10_000, seconds=1)

    def test_equal_values_are_fast_enough(self):
        check([9] + [7] * 29_998 + [5], 15_000, expected=7, seconds=1)
