from practice import TestCase, TopLevelDesign, cases


class Model:
    def __init__(self, limit, length):
        self.limit, self.length, self.times = limit, length, []

    def allow(self, now):
        self.times.append(now)
        return sum(at >= now - now % self.length for at in self.times) <= self.limit


design = TopLevelDesign(__file__, "FixedWindow", Model)


def check(limit, length, times):
    design.check([limit, length], [("allow", now) for now in times])


class Tests(TestCase):
    def test_rejects_requests_over_the_limit(self):
        check(2, 60, [50, 55, 59, 59])

    def test_a_new_window_has_a_new_quota(self):
        check(2, 60, [50, 55, 59, 60, 61, 119, 120])

    def test_unused_quota_does_not_carry_over(self):
        check(2, 60, [0, 630, 631, 632, 660])

    def test_a_limit_of_zero_rejects_everything(self):
        check(0, 60, [0, 1, 60])

    def test_matches_the_model_on_random_requests(self):
        for rng, size in cases(300, 20):
            start = rng.choice([0, 1_700_000_000])
            times = sorted(start + rng.randrange(30) for _ in range(size))
            check(rng.randrange(4), rng.randint(1, 7), times)

    def test_allows_twice_the_limit_around_a_boundary(self):
        check(3, 60, [59, 59, 59, 60, 60, 60])
