from itertools import groupby

from practice import Problem, TestCase, Valid, cases, counted

check = Problem(__file__, "findPeakElement").check


def any_peak(nums):
    peaks = [i for i, value in enumerate(nums) if value == max(nums[max(i - 1, 0) : i + 2])]
    return Valid(f"one of {peaks}", lambda i: i in peaks)


class Tests(TestCase):
    def test_single_element_is_a_peak(self):
        check([-(2**31)], expected=0)

    def test_finds_an_inner_peak(self):
        check([1, 5, 2], expected=1)
        check([1, 5, 2, 4, 3], expected=any_peak([1, 5, 2, 4, 3]))

    def test_peak_may_be_at_either_end(self):
        check([-1, -2, -3], expected=0)
        check([-(2**31), 2**31 - 1], expected=1)

    def test_finds_a_peak_in_random_lists(self):
        for rng, size in cases(300, 12):
            nums = rng.sample(range(-9, 10), size)
            check(nums, expected=any_peak(nums))

    def test_values_may_repeat(self):
        for rng, size in cases(200, 12):
            nums = [value for value, _ in groupby(rng.choices(range(3), k=size))]
            check(nums, expected=any_peak(nums))

    def test_reads_few_elements(self):
        for peak in (0, 3_210, 7_777, 9_999):
            check(counted([-abs(i - peak) for i in range(10_000)], limit=150), expected=peak)
