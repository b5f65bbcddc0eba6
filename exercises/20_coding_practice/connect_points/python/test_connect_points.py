from itertools import combinations, product
from random import Random

from practice import Problem, TestCase, cases

check = Problem(__file__, "minCostConnectPoints").check


def brute_force(points):
    pairs = combinations(points, 2)
    group, total = {point: {point} for point in points}, 0
    for cost, p, q in sorted((abs(p[0] - q[0]) + abs(p[1] - q[1]), p, q) for p, q in pairs):
        if q not in group[p]:
            group.update(dict.fromkeys(group[p] | group[q], group[p] | group[q]))
            total += cost
    return total


class Tests(TestCase):
    def test_single_site_costs_nothing(self):
        check([[3, 4]], expected=0)

    def test_uses_the_manhattan_distance(self):
        check([[0, 0], [1, 1], [5, 0]], expected=7)
        check([[-(10**6), 10**6], [10**6, -(10**6)]], expected=4_000_000)

    def test_connects_distant_clusters(self):
        check([[0, 0], [10, 0], [1, 0], [11, 0]], expected=11)

    def test_network_may_branch(self):
        check([[0, 1], [0, 0], [1, 0], [-1, 0]], expected=3)

    def test_matches_brute_force_on_random_points(self):
        plane = list(product(range(-9, 10), repeat=2))
        for rng, size in cases(120, 10):
            points = rng.sample(plane, size)
            check(points, expected=brute_force(points))

    def test_many_points_are_fast_enough(self):
        points = [[i * i, -i] for i in Random(1).sample(range(600), 600)]
        check(points, expected=599 * 599 + 599, seconds=3)
