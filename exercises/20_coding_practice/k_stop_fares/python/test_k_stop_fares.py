from itertools import permutations

from practice import Problem, TestCase, cases

check = Problem(__file__, "findCheapestPrice").check


def trips(flights, src, dst, k):
    for a, b, price in flights:
        if a == src and b == dst:
            yield price
        elif a == src and k > 0:
            yield from (price + rest for rest in trips(flights, b, dst, k - 1))


class Tests(TestCase):
    def test_limits_the_number_of_stops(self):
        for k, price in enumerate([20, 10, 10]):
            check(3, [[0, 1, 5], [1, 2, 5], [0, 2, 20]], 0, 2, k, expected=price)

    def test_no_trip_qualifies(self):
        check(2, [], 0, 1, 1, expected=-1)
        check(2, [[1, 0, 5]], 0, 1, 1, expected=-1)
        check(3, [[0, 1, 5], [1, 2, 5]], 0, 2, 0, expected=-1)

    def test_keeps_an_expensive_trip_with_fewer_stops(self):
        check(4, [[0, 1, 1], [1, 2, 1], [0, 2, 5], [2, 3, 1]], 0, 3, 1, expected=6)
        check(5, [[0, 1, 1], [1, 2, 1], [0, 2, 5], [2, 3, 1], [3, 4, 1]], 0, 4, 2, expected=7)

    def test_matches_brute_force_on_random_flights(self):
        for rng, n in cases(300, 7, min_size=4):
            pairs = rng.sample(list(permutations(range(n), 2)), 3 * n - 3)
            flights = [[a, b, rng.randint(1, 3) * (a - b) ** 2] for a, b in pairs]
            trip = *rng.sample(range(n), 2), rng.randrange(4)
            check(n, flights, *trip, expected=min(trips(flights, *trip), default=-1))

    def test_most_expensive_trip(self):
        flights = [[a, a + 1, 10_000] for a in range(99)]
        for k, price in (97, -1), (98, 990_000), (99, 990_000):
            check(100, flights, 0, 99, k, expected=price)

    def test_many_flights_are_fast_enough(self):
        flights = [[a, b, (a - b) ** 2] for a, b in permutations(range(39), 2)] + [[38, 39, 10_000]]
        check(40, flights, 0, 39, 19, expected=10_076, seconds=1)
        check(40, flights[:-1], 0, 39, 39, expected=-1, seconds=1)
