from itertools import combinations, count, product
from random import Random

from practice import Argument, OverBudget, Problem, TestCase, cases

check = Problem(__file__, "minCostConnectPoints").check


def brute_force(points):
    pairs = combinations(points, 2)
    group, total = {point: {point} for point in points}, 0
    for cost, p, q in sorted((abs(p[0] - q[0]) + abs(p[1] - q[1]), p, q) for p, q in pairs):
        if q not in group[p]:
            group.update(dict.fromkeys(group[p] | group[q], group[p] | group[q]))
            total += cost
    return total


def counted_points(points):
    subtractions = count(1)

    class Coordinate(int):
        def __sub__(self, other):
            if next(subtractions) > 100_000:
                raise OverBudget("subtracted coordinates more than 100,000 times")
            return super().__sub__(other)

    return [list(map(Coordinate, point)) for point in points]


class Tests(TestCase):
    def test_single_site_costs_nothing(self):
        check([[3, 4]], expected=0)

    def test_uses_the_manhattan_distance(self):
        check([[0, 0], [1, 1], [5, 0]], expected=7)
        check([[-(10**6), 10**6], [10**6, -(10**6)]], expected=4_000_000)

    def test_connects_distant_clusters(self):
        check([[0, 0], [10, 0], [1, 0], [11, 0]], expected=11)
        clusters = [[x + i, x] for x in (-(10**6), 10**6 - 29) for i in range(30)]
        check(clusters, expected=4_000_000 - 29)

    def test_network_may_branch(self):
        check([[0, 1], [0, 0], [1, 0], [-1, 0]], expected=3)

    def test_matches_brute_force_on_random_points(self):
        plane = list(product(range(-9, 10), repeat=2))
        for rng, size in cases(120, 10):
            points = rng.sample(plane, size)
            check(points, expected=brute_force(points))

    def test_computes_each_distance_only_a_few_times(self):
        check(Argument([[i, 0] for i in range(100)], counted_points), expected=99, seconds=1)

    def test_many_points_are_fast_enough(self):
        points = [[i * i, -i] for i in Random(1).sample(range(350), 350)]
        check(points, expected=349 * 349 + 349, seconds=3)
