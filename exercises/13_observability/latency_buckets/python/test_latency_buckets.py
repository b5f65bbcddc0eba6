from bisect import bisect_right
from math import inf, nextafter

from practice import TestCase, TopLevel, cases

check = TopLevel(__file__, "buckets").check


class Tests(TestCase):
    def test_buckets_are_cumulative(self):
        check([0.1, 0.5, 1.0], [0.7, 0.05, 0.3], expected=[1, 2, 3, 3])

    def test_upper_bound_is_inclusive(self):
        check([0.1, 0.5, 1.0], [0.05, 0.1, 0.3, 0.7, 2.0], expected=[2, 3, 4, 5])
        check([0.5], [nextafter(0.5, 0), 0.5, nextafter(0.5, 1)], expected=[2, 3])

    def test_last_bucket_counts_everything(self):
        check([1.0], [0.0, 120.0, inf], expected=[1, 3])

    def test_counts_repeated_values(self):
        check([1.0], [0.3, 0.3, 0.3], expected=[3, 3])

    def test_either_list_can_be_empty(self):
        check([0.1, 0.5], [], expected=[0, 0, 0])
        check([], [0.3, 0.7], expected=[2])
        check([], [], expected=[0])

    def test_matches_the_model_on_random_lists(self):
        for rng, size in cases(200, 20):
            bounds = sorted(n / 10 for n in rng.sample(range(12), rng.randint(1, 5)))
            seconds = [rng.randrange(14) / 10 for _ in range(size)]
            expected = [bisect_right(sorted(seconds), bound) for bound in [*bounds, inf]]
            check(bounds, seconds, expected=expected)
