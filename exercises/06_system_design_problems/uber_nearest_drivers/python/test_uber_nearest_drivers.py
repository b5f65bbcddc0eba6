from random import Random

from driver_grid import Grid, Place, cell_of, meters, nearest_possible, work
from uber_nearest_drivers import Dispatch, geohash

from practice import LARGE_IDS, TestCase, cases, fresh, mismatch, random_calls

HERE, NEAR, FAR = Place(0.005, 0.005), Place(0.005, 0.006), Place(0.005, 0.025)

ALL = ("nearest", HERE, 9)


class Tests(TestCase):
    def test_geohash_matches_known_values(self):
        known = {"ezs42": (42.605, -5.603), "u4pruydqqvj": (57.64911, 10.40744), "s00000": (0, 0)}
        known |= {"000": (-90, -180), "zzz": (90, 180), "tzzzzzzzzzzz": (45 - 1e-9, 90 - 1e-9)}
        for text, (lat, lon) in known.items():
            for n in reversed(range(len(text) + 1)):
                expect([f"geohash({Place(lat, lon)}, {n})"], geohash(Place(lat, lon), n), text[:n])

    def test_driver_in_the_next_cell_can_be_nearer(self):
        check(
            [Place(0.005, 0.001), Place(0.005, 0.011)], [("nearest", Place(0.005, 0.009), 1), ALL]
        )

    def test_reach_is_inclusive_and_ties_go_to_the_lower_id(self):
        places = [Place(0, lon) for lon in (0.026984, -0.026984, 0.026993)]
        check(
            places, [("nearest", Place(0, 0), k) for k in (1, 2, 3)] + [("nearest", Place(5, 5), 1)]
        )
        check([Place(0, 0.010001), Place(0, 0.009999)], [("nearest", Place(0, 0.009999), 1)])
        check([Place(70, 0.07), Place(70, 0.08)], [("nearest", Place(70, 0), 2)])

    def test_search_crosses_the_180th_meridian_both_ways(self):
        places = [Place(0, 179.995), Place(0, -179.995)]
        check(places, [("nearest", place, 2) for place in places])

    def test_driver_who_moves_leaves_the_old_cell(self):
        check([HERE, NEAR], [("update", 0, NEAR), ALL, ("update", 0, FAR), ALL])

    def test_search_skips_stale_drivers(self):
        check([HERE], [29.5, ALL, 0.5, ALL, ("update", 0, HERE), ALL])

    def test_search_visits_only_nearby_cells(self):
        rng = Random(1)

        def around(lat, lon, spread):
            lat, lon = (degrees + rng.uniform(-spread, spread) for degrees in (lat, lon))
            return Place(round(lat, 5), round((lon + 180) % 360 - 180, 5))

        for center in [(0, 0), (70, 20), (-16, 180)]:
            searches = [("nearest", around(*center, 0.05), k) for k in (1, 1, 1, 3, 10)]
            searches.append(("nearest", Place(center[0] + 1, center[1]), 1))  # Nobody is near.
            check([around(*center, 0.1) for _ in range(1_000)], searches)

    def test_stale_driver_is_excluded(self):
        check([HERE], [29.5, ALL, 0.5, ALL, ("offer", 1, HERE), ("update", 0, HERE), ALL])

    def test_offer_holds_a_driver_for_15_seconds(self):
        offers = [("offer", 1, HERE), ("offer", 1, HERE), 3, ("offer", 2, HERE), 11.5, ALL]
        check([FAR, NEAR, HERE], [*offers, 0.5, ALL, ("accept", 1, 2), ("accept", 2, 1)])

    def test_busy_driver_who_moves_leaves_the_old_cell(self):
        check([HERE], [("offer", 1, HERE), ("update", 0, FAR), ALL, 15, ALL])

    def test_fractions_of_a_second_count(self):
        start = [1_700_000_000.75, ("update", 0, HERE)]
        check([], [*start, 29.875, ALL, 0.125, ALL])
        for wait in (14.875, 15):
            check([], [*start, ("offer", 1, HERE), wait, ALL, ("accept", 1, 0)])

    def test_nobody_is_offered_a_trip_twice(self):
        offer = ("offer", 0, HERE)
        check(
            [HERE, NEAR, FAR],
            [offer, ("decline", 0, 0), offer, 15, offer, ("decline", 0, 2), offer],
        )

    def test_trip_is_offered_to_every_driver_in_turn(self):
        offer = ("offer", 0, HERE)
        declines = [step for driver in range(60) for step in [offer, ("decline", 0, driver)]]
        check([NEAR] * 60, [*declines, offer])

    def test_accepted_trip_holds_its_driver_until_it_is_finished(self):
        offer, accept, finish = ("offer", 1, HERE), ("accept", 1, 0), ("finish", 0)
        check(
            [HERE, NEAR],
            [offer, accept, accept, ("decline", 1, 0), 20, ALL, offer, finish, ALL, offer],
        )
        check([HERE, NEAR], [offer, finish, ALL, ("accept", 1, 1), accept, finish, ALL, accept])
        for report in ([], [("update", 0, FAR)]):  # Only `update` counts as a report.
            check([HERE], [10, offer, accept, *report, ALL, 20, finish, ALL])

    def test_matches_the_model_on_random_calls(self):
        trips, drivers, places = [0, *LARGE_IDS[:2]], [0, 1, 2, LARGE_IDS[0]], [HERE, NEAR, FAR]
        methods = [
            ("offer", trips, places),
            ("accept", trips, drivers),
            ("decline", trips, drivers),
            ("wait",),
        ] * 3
        methods += [("update", drivers, places)] * 2 + [
            ("finish", drivers),
            ("nearest", places, [2]),
        ]
        for rng, size in cases(300, 36):
            steps = [5 if call == ("wait",) else call for call in random_calls(rng, size, *methods)]
            check(places, [*steps, ALL])


def expect(log, actual, expected):
    if actual != expected:
        raise AssertionError(mismatch("\n".join(log[-16:]), expected, actual))


class Model:
    def __init__(self):
        self.now, self.reports, self.offers = 0, {}, {}  # Maps (trip, driver) to an expiration.
        self.accepted, self.driving = set(), set()

    def open_offers(self):
        return [pair for pair, expires in self.offers.items() if self.now < expires]

    def update(self, driver, place):
        self.reports[driver] = (place, self.now)

    def nearest(self, place, k):
        busy = self.driving | {driver for _, driver in self.open_offers()}
        fresh = [(meters(place, at), d) for d, (at, t) in self.reports.items() if self.now - t < 30]
        return [(d, m) for m, d in sorted(fresh) if m <= 3000 and d not in busy][:k]

    def offer(self, trip, place):
        drivers = [d for d, _ in self.nearest(place, 99) if (trip, d) not in self.offers]
        if drivers and trip not in self.accepted and trip not in dict(self.open_offers()):
            self.offers[trip, drivers[0]] = self.now + 15
            return drivers[0]

    def accept(self, trip, driver):
        if is_open := (trip, driver) in self.open_offers():
            self.decline(trip, driver)
            self.accepted.add(trip)
            self.driving.add(driver)
        return is_open

    def decline(self, trip, driver):
        if (trip, driver) in self.open_offers():
            self.offers[trip, driver] = self.now

    def finish(self, driver):
        self.driving.discard(driver)


def check(places, steps):
    """Drivers 0, 1, ... report from `places`. A step is a call or a wait in seconds."""
    model, grid, log = Model(), Grid(), []
    dispatch = Dispatch(grid, lambda: model.now)
    for step in [("update", *report) for report in enumerate(places)] + steps:
        if not isinstance(step, tuple):
            model.now += step
            continue
        name, *args = step
        log.append(f"at {model.now}: {name}({', '.join(map(str, args))})")
        old = model.reports.get(args[0]) if name == "update" else None
        expected = getattr(model, name)(*args)
        work.clear()
        actual = getattr(dispatch, name)(*fresh(args))
        if name in ("nearest", "offer", "accept"):
            expect(log, actual, expected)
        if name == "update":
            for cell in [cell_of(args[1])] + ([cell_of(old[0])] if old else []):
                question = f"is the driver in cell {cell}?"
                expect(
                    [*log[-15:], question],
                    args[0] in grid.drivers_in(cell),
                    cell == cell_of(args[1]),
                )
        if name == "nearest" and len(places) > 99:
            to_beat = expected[-1][1] if len(expected) == args[1] else 3000
            rings = sum(nearest_possible(args[0], r) <= to_beat for r in range(99))
            for what, most in [("cells", (2 * rings + 1) ** 2), ("distances", 500)]:
                least = 1 if expected else 0
                if not least <= work[what] <= most:
                    allowed = f"{least} to {most} {what}"
                    expect([f"{log[-1]} among 1,000 drivers"], work[what], allowed)
        if name == "update" and len(places) > 99:
            log[:] = ["1,000 drivers report their locations"]
