from practice import Problem, TestCase, cases

check = Problem(__file__, "corpFlightBookings").check


class Tests(TestCase):
    def test_adds_overlapping_bookings(self):
        check([[1, 2, 5], [2, 3, 7]], 4, expected=[5, 12, 7, 0])

    def test_range_includes_both_ends(self):
        check([[1, 1, 9]], 1, expected=[9])
        check([[2, 3, 9]], 3, expected=[0, 9, 9])

    def test_matches_brute_force_on_random_bookings(self):
        for rng, n in cases(200, 8):
            flights = range(1, n + 1)
            bookings = [
                [*sorted(rng.choices(flights, k=2)), rng.randint(1, 9)]
                for _ in range(rng.randint(1, 5))
            ]
            check(
                bookings,
                n,
                expected=[sum(s for a, b, s in bookings if a <= f <= b) for f in flights],
            )

    def test_long_bookings_are_fast_enough(self):
        bookings = [[first, 20_000, 1] for first in range(1, 20_001)]
        check(bookings, 20_000, expected=list(range(1, 20_001)), seconds=1)
        check([[1, 20_000, 10_000]] * 20_000, 20_000, expected=[2 * 10**8] * 20_000, seconds=1)
