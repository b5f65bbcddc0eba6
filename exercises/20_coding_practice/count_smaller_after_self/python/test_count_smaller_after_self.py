from practice import Problem, TestCase, cases

check = Problem(__file__, "countSmaller").check


class Tests(TestCase):
    def test_counts_smaller_values_to_the_right(self):
        check([5], expected=[0])
        check([10_000, 0, -10_000], expected=[2, 1, 0])

    def test_equal_values_are_not_smaller(self):
        check([4, 7, 1, 4], expected=[1, 2, 0, 0])
        check([3, 2, 2], expected=[2, 0, 0])

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(150, 14):
            nums = rng.choices(range(-5, 6), k=size)
            check(nums, expected=[sum(b < a for b in nums[i:]) for i, a in enumerate(nums)])

    def test_large_list_is_fast_enough(self):
        nums = list(range(10_000, -10_000, -1))
        check(nums, expected=list(range(19_999, -1, -1)), seconds=2)
        check(nums[::-1], expected=[0] * 20_000, seconds=2)
        check([10_000] * 19_999 + [-10_000], expected=[1] * 19_999 + [0], seconds=2)
