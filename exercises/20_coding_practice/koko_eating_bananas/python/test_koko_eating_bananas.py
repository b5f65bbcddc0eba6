from practice import Problem, TestCase, cases

check = Problem(__file__, "minEatingSpeed").check


class Tests(TestCase):
    def test_rounds_each_pile_up(self):
        check([4, 9, 5], 5, expected=5)

    def test_one_hour_per_pile(self):
        check([4, 9, 5], 3, expected=9)
        check([10**9, 1, 10**9], 3, expected=10**9)

    def test_speed_is_at_least_one(self):
        check([4, 9, 5], 10**9, expected=1)

    def test_matches_brute_force_on_random_piles(self):
        for rng, size in cases(300, 6):
            piles, h = rng.choices(range(1, 30), k=size), rng.randint(size, size * 8)
            speeds = [s for s in range(1, 30) if sum(len(range(0, p, s)) for p in piles) <= h]
            check(piles, h, expected=speeds[0])

    def test_large_piles_are_fast_enough(self):
        check([10**9], 10**9 - 1, expected=2, seconds=1)
        check([1] * 4_999 + [10**9], 5_002, expected=333_333_334, seconds=1)
