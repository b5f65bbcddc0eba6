from practice import Problem, TestCase, cases, counted

check = Problem(__file__, "searchRange").check


class Tests(TestCase):
    def test_finds_both_ends(self):
        check([2, 4, 4, 4, 9], 4, expected=[1, 3])
        check([4], 4, expected=[0, 0])

    def test_missing_target(self):
        check([], 0, expected=[-1, -1])
        for target in (1, 3, 5):
            check([2, 4], target, expected=[-1, -1])

    def test_matches_a_linear_scan_on_random_lists(self):
        for rng, size in cases(300, 12):
            nums, target = sorted(rng.choices(range(-3, 4), k=size)), rng.randint(-4, 4)
            matches = [i for i in range(size) if nums[i] == target] or [-1]
            check(nums, target, expected=[matches[0], matches[-1]])

    def test_reads_few_elements(self):
        nums = counted([1] * 10_000 + [3] * 10_000 + [5] * 10_000, limit=200)
        check(nums, 1, expected=[0, 9_999])
        check(nums, 3, expected=[10_000, 19_999])
        check(nums, 4, expected=[-1, -1])
        check(counted([7] * 30_000, limit=200), 7, expected=[0, 29_999])

    def test_finds_the_smallest_and_the_largest_value(self):
        nums = [-(10**9), -(10**9), 1, 10**9, 10**9]
        check(nums, -(10**9), expected=[0, 1])
        check(nums, 10**9, expected=[3, 4])
