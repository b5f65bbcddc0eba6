from math import prod

from practice import Problem, TestCase, cases

check = Problem(__file__, "maxCoins").check


def brute_force(nums):
    padded = [1, *nums, 1]
    scores = [
        prod(padded[i : i + 3]) + brute_force(nums[:i] + nums[i + 1 :]) for i in range(len(nums))
    ]
    return max(scores, default=0)


class Tests(TestCase):
    def test_missing_neighbors_count_as_one(self):
        check([100], expected=100)
        check([3, 7], expected=28)

    def test_neighbors_become_adjacent(self):
        check([2, 6, 4], expected=60)

    def test_values_may_be_zero(self):
        check([0], expected=0)
        check([5, 0, 5], expected=30)

    def test_matches_brute_force_on_random_rows(self):
        for rng, size in cases(90, 6):
            nums = rng.choices(range(10), k=size)
            check(nums, expected=brute_force(nums))

    def test_long_row_is_fast_enough(self):
        check([i * 37 % 101 for i in range(80)], expected=29_701_462, seconds=1)
        check([100] * 80, expected=78 * 100**3 + 100**2 + 100, seconds=1)
