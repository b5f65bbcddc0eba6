from practice import TestCase, TopLevel, cases

check = TopLevel(__file__, "growth").check


class Tests(TestCase):
    def test_sums_the_deltas_between_samples(self):
        check([130.0, 160.0, 200.5], expected=70.5)

    def test_unchanged_counter_has_zero_increase(self):
        check([130.0, 130.0], expected=0.0)
        check([0.0, 0.0], expected=0.0)

    def test_treats_a_decrease_as_a_reset_to_zero(self):
        check([130.0, 160.0, 10.0, 40.0], expected=70.0)
        check([130.0, 0.0, 5.0], expected=5.0)

    def test_requires_two_samples(self):
        check([130.0], expected=None)
        check([], expected=None)

    def test_matches_the_model_on_random_counters(self):
        for rng, size in cases(300, 10, min_size=2):
            base = rng.choice([0, 10**10])
            # Eighths are exact in floating point, so the order of additions doesn't matter.
            samples = [base + rng.randrange(12) / 8 for _ in range(size)]
            peaks = [samples[i] for i in range(size - 1) if samples[i] > samples[i + 1]]
            check(samples, expected=samples[-1] - samples[0] + sum(peaks))
