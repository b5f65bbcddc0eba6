from practice import Problem, TestCase, cases, counted

check = Problem(__file__, "searchInsert").check


class Tests(TestCase):
    def test_finds_an_existing_value(self):
        check([10, 20, 30], 20, expected=1)

    def test_inserts_between_values(self):
        check([10, 20, 30], 25, expected=2)

    def test_inserts_at_either_end(self):
        check([10, 20, 30], 5, expected=0)
        check([10, 20, 30], 99, expected=3)

    def test_matches_a_linear_scan_on_random_lists(self):
        for rng, size in cases(300, 12):
            nums = sorted(rng.sample(range(-10, 11), size))
            target = rng.randint(-11, 11)
            check(nums, target, expected=sum(value < target for value in nums))

    def test_reads_few_elements(self):
        nums = counted(list(range(-10_000, 10_000, 2)), limit=100)
        for target in (-10_000, -3_333, 0, 4_321, 10_000):
            check(nums, target, expected=(target + 10_001) // 2)
