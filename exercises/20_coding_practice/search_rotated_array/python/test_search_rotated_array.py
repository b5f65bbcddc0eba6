from itertools import product

from practice import Problem, TestCase, counted

check = Problem(__file__, "search").check


class Tests(TestCase):
    def test_finds_the_target_in_either_part(self):
        check([40, 50, 10, 20, 30], 20, expected=3)
        check([40, 50, 10, 20, 30], 50, expected=1)

    def test_missing_target(self):
        check([40, 50, 10, 20, 30], 35, expected=-1)
        check([1], 0, expected=-1)

    def test_matches_a_linear_scan_on_every_rotation(self):
        for size in range(1, 9):
            values = list(range(-size, size, 2))
            for shift, target in product(range(size), range(-size - 1, size)):
                nums = values[shift:] + values[:shift]
                check(nums, target, expected=nums.index(target) if target in nums else -1)

    def test_reads_few_elements(self):
        values = list(range(-10_000, 10_000, 2))
        for shift, target in product((0, 3_000, 8_000), (-7_000, 1, 4_444)):
            nums = values[shift:] + values[:shift]
            expected = nums.index(target) if target in nums else -1
            check(counted(nums, limit=200), target, expected=expected)
