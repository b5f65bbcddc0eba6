from practice import Problem, TestCase, cases

check = Problem(__file__, "trap").check


class Tests(TestCase):
    def test_fills_the_gaps(self):
        check([3, 0, 2, 0, 4, 1], expected=7)

    def test_lower_side_sets_the_level(self):
        check([5, 1, 3], expected=2)
        check([3, 1, 5], expected=2)

    def test_water_drains_off_the_ends(self):
        for height in ([0], [4, 2], [1, 2, 3], [1, 3, 1], [2, 2, 2]):
            check(height, expected=0)

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(300, 12):
            height = rng.choices(range(7), k=size)
            levels = [min(max(height[: i + 1]), max(height[i:])) for i in range(size)]
            check(height, expected=sum(levels) - sum(height))

    def test_large_lists_are_fast_enough(self):
        slope = list(range(0, 90_000, 6))
        check(slope[::-1] + slope, expected=30_000 * slope[-1] - 2 * sum(slope), seconds=1)
        check(list(range(30_000, 0, -1)), expected=0, seconds=1)
        check([100_000] + [0] * 29_998 + [100_000], expected=29_998 * 100_000, seconds=1)
