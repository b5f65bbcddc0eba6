from practice import TestCase, TopLevelDesign, cases


class Model:
    def __init__(self):
        self.log = []

    def report(self, name, now):
        self.log.append((name, now))

    def present(self, now):
        return sorted({name for name, at in self.log if now < at + 10})


check = TopLevelDesign(__file__, "Instances", Model).check


class Tests(TestCase):
    def test_heartbeat_is_valid_for_ten_seconds(self):
        check([], [("report", "a", 0), ("present", 0), ("present", 9), ("present", 10)])

    def test_names_are_sorted_and_unique(self):
        check([], [("present", 0), *(("report", name, 1) for name in "bcab"), ("present", 1)])

    def test_uses_the_latest_heartbeat(self):
        reports = [("report", "b", 0), ("report", "a", 2), ("report", "b", 8)]
        check([], [*reports, ("present", 11), ("present", 12), ("present", 18)])

    def test_matches_the_model_on_random_heartbeats(self):
        for rng, size in cases(300, 30):
            now, steps = rng.choice([0, 1_700_000_000]), []
            for _ in range(size):
                now += rng.randrange(5)
                name = "api-" + rng.choice(["a", "ab", "b", "c"])
                steps.append(rng.choice([("report", name, now), ("present", now)]))
            check([], steps)
