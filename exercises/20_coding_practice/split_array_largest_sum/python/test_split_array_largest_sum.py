from itertools import combinations

from practice import Problem, TestCase, cases

check = Problem(__file__, "splitArray").check


class Tests(TestCase):
    def test_minimizes_the_largest_sum(self):
        check([4, 1, 6, 3, 5], 2, expected=11)

    def test_one_part_takes_everything(self):
        check([4, 1, 6], 1, expected=11)

    def test_an_element_cannot_be_divided(self):
        check([1, 9, 1], 3, expected=9)
        check([0, 0, 0], 2, expected=0)

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(300, 8):
            nums, k = rng.choices(range(12), k=size), rng.randint(1, size)
            splits = [(0, *cuts, size) for cuts in combinations(range(1, size), k - 1)]
            best = min(max(sum(nums[s[i] : s[i + 1]]) for i in range(k)) for s in splits)
            check(nums, k, expected=best)

    def test_large_list_is_fast_enough(self):
        check([10**6] * 5_025, 50, expected=101 * 10**6, seconds=1)

    def test_largest_sum(self):
        check([10**6] * 6_000, 1, expected=6 * 10**9, seconds=1)
