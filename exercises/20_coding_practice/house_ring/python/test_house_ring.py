from itertools import compress, product

from practice import Problem, TestCase, cases

check = Problem(__file__, "rob").check


def brute_force(nums):
    return max(
        sum(compress(nums, chosen))
        for chosen in product([False, True], repeat=len(nums))
        if not any(chosen[i - 1] and chosen[i] for i in range(len(nums)))
    )


class Tests(TestCase):
    def test_skips_adjacent_houses(self):
        check([4, 5, 4, 0], expected=8)
        check([9, 1, 1, 9, 1], expected=18)

    def test_first_and_last_houses_are_adjacent(self):
        check([5, 1, 2, 6], expected=7)
        check([3, 8], expected=8)

    def test_single_house_has_no_neighbors(self):
        check([1000], expected=1000)
        check([0], expected=0)

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(200, 8, min_size=2):
            nums = rng.choices(range(10), k=size)
            check(nums, expected=brute_force(nums))

    def test_large_circle_is_fast_enough(self):
        check([999, 1000] * 50, expected=50_000, seconds=1)
        check([0] * 100, expected=0, seconds=1)
