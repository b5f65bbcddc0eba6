from itertools import islice, product
from string import ascii_uppercase

from practice import N_LOG_N, Problem, TestCase, cases, grows

check = Problem(__file__, "findItinerary").check


def tickets_for(route):
    return list(zip(route, route[1:]))


def routes(tickets, airport):
    if not tickets:
        yield [airport]
    for i, (source, target) in enumerate(tickets):
        if source == airport:
            for rest in routes(tickets[:i] + tickets[i + 1 :], target):
                yield [airport, *rest]


class Tests(TestCase):
    def test_prefers_the_smallest_itinerary(self):
        route = ["JFK", "BOS", "JFK", "SEA", "JFK"]
        check(tickets_for(route)[::-1], expected=route)

    def test_saves_a_dead_end_for_last(self):
        check(
            [["JFK", "BOS"], ["JFK", "SEA"], ["SEA", "JFK"]], expected=["JFK", "SEA", "JFK", "BOS"]
        )

    def test_uses_identical_tickets(self):
        check(tickets_for(["JFK", "SEA"] * 2), expected=["JFK", "SEA"] * 2)

    def test_matches_brute_force_on_random_tickets(self):
        for rng, size in cases(200, 9):
            route = ["JFK"]
            for _ in range(size):
                route.append(
                    rng.choice([a for a in ("ATL", "BOS", "JFK", "SEA") if a != route[-1]])
                )
            tickets = rng.sample(tickets_for(route), size)
            check(tickets, expected=min(routes(tickets, "JFK")))

    def test_dead_end_with_many_round_trips_is_fast_enough(self):
        # No ticket leads back from AAA, and its 30 round trips can be taken in any order.
        trips = [stop for x, y in product("BCDEF", "UVWXYZ") for stop in (f"{x}{y}A", "AAA")]
        route = ["JFK", "SEA", "JFK", "AAA", *trips]
        check(tickets_for(route)[::-1], expected=route, seconds=1)

    @grows(N_LOG_N, 256, 30_000, "tickets")
    def test_many_tickets_are_fast_enough(self, rng, size):
        letters = ascii_uppercase.replace("J", "")
        codes = map("".join, islice(product(letters, repeat=3), 1, size // 2))
        route = [airport for code in codes for airport in ("JFK", code)] + ["JFK", "AAA"]
        check(tickets_for(route)[::-1], expected=route, scenario="round trips from JFK")
