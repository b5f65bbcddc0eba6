from practice import Problem, TestCase, cases

check = Problem(__file__, "minCostClimbingStairs").check


def cheapest(cost):
    return cost[0] + min(cheapest(cost[1:]), cheapest(cost[2:])) if cost else 0


class Tests(TestCase):
    def test_may_skip_the_first_or_last_stair(self):
        check([4, 6, 9], expected=6)
        check([3, 8], expected=3)
        check([8, 3], expected=3)

    def test_cheaper_next_stair_is_not_always_best(self):
        check([0, 1, 2, 2], expected=2)

    def test_matches_brute_force_on_random_stairs(self):
        for rng, size in cases(200, 11, min_size=2):
            cost = rng.choices([0, 1, 2, 3, 5, 8, 999], k=size)
            check(cost, expected=min(cheapest(cost), cheapest(cost[1:])))

    def test_long_staircases_are_fast_enough(self):
        check([999] * 400, expected=199_800)
        check([0] * 400, expected=0)
