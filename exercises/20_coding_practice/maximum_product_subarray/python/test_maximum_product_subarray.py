from math import prod

from practice import Problem, TestCase, cases

check = Problem(__file__, "maxProduct").check


class Tests(TestCase):
    def test_subarray_is_contiguous(self):
        check([3, -1, 4], expected=4)

    def test_two_negative_gains_cancel_out(self):
        check([-2, 5, -3, 0, 7], expected=30)

    def test_result_may_be_negative_or_zero(self):
        check([-10], expected=-10)
        check([-3, 0, -2], expected=0)

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(300, 9):
            nums = rng.choices(range(-4, 5), k=size)
            products = [prod(nums[i:j]) for j in range(size + 1) for i in range(j)]
            check(nums, expected=max(products))

    def test_large_list_is_fast_enough(self):
        nums = [1, -1] * 10_000
        nums[::1000] = [2] * 20
        nums[10_002] = -3
        check(nums, expected=3 * 2**20, seconds=1)
