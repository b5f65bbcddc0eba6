from practice import TestCase, TopLevelDesign, Valid, cases

MISS = Valid("None", lambda actual: actual is None)


class Model:
    def __init__(self, ttl):
        self.ttl, self.puts = ttl, []

    def put(self, key, value, now):
        self.puts.append((key, value, now))

    def get(self, key, now):
        live = [value for name, value, at in self.puts if name == key and now - at < self.ttl]
        return live[-1] if live else MISS


check = TopLevelDesign(__file__, "TtlCache", Model).check
PUT = ("put", "eur", "1.08", 100)


class Tests(TestCase):
    def test_returns_the_value_stored_under_a_key(self):
        check([60], [PUT, ("get", "eur", 100), ("get", "eu", 100)])
        check([60], [("get", "eur", 0), ("put", "eur", "", 0), ("get", "eur", 0)])

    def test_value_expires_when_its_ttl_has_passed(self):
        check([60], [PUT, ("get", "eur", 159), ("get", "eur", 160), ("get", "eur", 161)])
        check([0], [PUT, ("get", "eur", 100)])

    def test_second_put_resets_the_ttl(self):
        for value in ["1.09", "1.08"]:
            check([60], [PUT, ("put", "eur", value, 130), ("get", "eur", 189), ("get", "eur", 191)])

    def test_keys_expire_independently(self):
        check([60], [PUT, ("put", "gbp", "1.27", 130), ("get", "eur", 170), ("get", "gbp", 170)])

    def test_matches_the_model_on_random_calls(self):
        for rng, size in cases(300, 30):
            now, steps = rng.choice([0, 1_700_000_000]), []
            for _ in range(size):
                now += rng.randrange(3)
                key = "eur" + rng.choice(["", "o", "O"])
                value = rng.choice(["", "1.08", "1.09"])
                steps.append(rng.choice([("put", key, value, now), ("get", key, now)]))
            check([rng.randrange(8)], steps)
