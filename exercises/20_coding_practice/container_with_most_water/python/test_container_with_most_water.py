from itertools import combinations

from practice import LINEAR, Problem, TestCase, cases, grows

check = Problem(__file__, "maxArea").check


class Tests(TestCase):
    def test_shorter_wall_limits_the_area(self):
        check([4, 7], expected=4)
        check([0, 7], expected=0)

    def test_finds_the_best_pair(self):
        check([3, 9, 2, 8, 5], expected=16)
        check([1, 50, 50, 1], expected=50)
        check([4, 9, 9, 4], expected=12)

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(300, 10, min_size=2):
            height = rng.choices(range(12), k=size)
            pairs = combinations(range(size), 2)
            check(height, expected=max(min(height[i], height[j]) * (j - i) for i, j in pairs))

    @grows(LINEAR, 1_000, 256_000, "walls")
    def test_large_list_is_fast_enough(self, rng, size):
        slope = [i // 13 for i in range(size // 2)]
        area = max(height * (2 * (len(slope) - i) - 1) for i, height in enumerate(slope))
        check(slope + slope[::-1], expected=area, scenario="heights that rise toward the middle")
        check([10_000] * (size // 8), expected=10_000 * (size // 8 - 1))
