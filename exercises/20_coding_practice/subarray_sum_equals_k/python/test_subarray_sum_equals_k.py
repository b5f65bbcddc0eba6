from itertools import combinations

from practice import Problem, TestCase, cases

check = Problem(__file__, "subarraySum").check


class Tests(TestCase):
    def test_subarray_may_start_at_the_beginning(self):
        check([1, 2, 3], 3, expected=2)

    def test_negative_values(self):
        check([3, -2, 2, 3], 3, expected=4)
        check([-1, -1, 1], -1, expected=3)

    def test_empty_subarrays_do_not_count(self):
        check([5], 0, expected=0)
        check([0, 0, 0], 0, expected=6)

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(300, 12):
            nums, k = rng.choices(range(-3, 4), k=size), rng.randint(-4, 4)
            ranges = combinations(range(size + 1), 2)
            check(nums, k, expected=sum(sum(nums[i:j]) == k for i, j in ranges))

    def test_large_list_is_fast_enough(self):
        check([1, -1] * 25_000, 0, expected=25_000**2, seconds=1)
        check([0] * 50_000, 0, expected=50_000 * 50_001 // 2, seconds=1)
        check([-1_000] * 50_000, -(10**7), expected=40_001, seconds=1)
