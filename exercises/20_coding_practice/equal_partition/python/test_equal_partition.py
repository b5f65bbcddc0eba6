from itertools import product

from practice import Problem, TestCase, cases

check = Problem(__file__, "canPartition").check


class Tests(TestCase):
    def test_subsets_may_have_different_lengths(self):
        check([3, 3, 2, 2, 2], expected=True)
        check([100, 100], expected=True)

    def test_odd_total(self):
        check([1], expected=False)
        check([2, 2, 1], expected=False)

    def test_each_job_is_used_once(self):
        check([2], expected=False)
        check([1, 2, 5], expected=False)

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(300, 8):
            nums = rng.choices(range(1, 20), k=size)
            differences = map(sum, product(*[(job, -job) for job in nums]))
            check(nums, expected=0 in differences)

    def test_many_jobs_are_fast_enough(self):
        check([*range(2, 101, 2), *range(2, 99, 2), 2], expected=False, seconds=1)
        check([100] * 58 + [99, 97], expected=False, seconds=1)
        check(list(range(1, 101)), expected=True, seconds=1)

    def test_largest_total(self):
        check([100] * 198 + [99, 99], expected=True, seconds=4)
