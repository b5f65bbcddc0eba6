from itertools import product

from practice import TestCase, TopLevelDesign


class Model:
    def __init__(self, threshold):
        self.threshold, self.history = threshold, "+" * threshold

    def check(self, ok):
        self.history += "+" if ok else "-"
        return self.history.rfind("+" * self.threshold) > self.history.rfind("-" * self.threshold)


health = TopLevelDesign(__file__, "Health", Model)


def check(threshold, results):
    health.check([threshold], [("check", result == "+") for result in results])


class Tests(TestCase):
    def test_three_failures_make_a_region_unhealthy(self):
        check(3, "----")
        check(3, "++++---")

    def test_failures_must_be_consecutive(self):
        check(3, "--+--+--")

    def test_three_consecutive_successes_restore_health(self):
        check(3, "--+---++-+++")

    def test_region_can_recover_right_after_it_fails(self):
        check(2, "--++--")
        check(300, "-" * 300 + "+" * 300)

    def test_matches_the_model_on_all_short_sequences(self):
        for threshold, results in product(range(1, 5), product("+-", repeat=8)):
            check(threshold, results)
