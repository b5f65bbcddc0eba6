from collections import defaultdict

from practice import TestCase, TopLevelDesign, Valid, cases

NOTHING = Valid("None", lambda actual: actual is None)


class Model:
    def __init__(self):
        self.history = defaultdict(list)

    def on_placed(self, order, cents):
        self.history[order].append(cents)
        return cents if len(self.history[order]) == 1 else NOTHING

    def on_canceled(self, order):
        earlier = self.history[order].copy()
        self.history[order].append("canceled")
        return earlier[0] if earlier and "canceled" not in earlier else NOTHING


check = TopLevelDesign(__file__, "Payments", Model).check
PLACED, CANCELED = ("on_placed", 7, 30), ("on_canceled", 7)


class Tests(TestCase):
    def test_charges_an_order_and_refunds_it(self):
        check([], [PLACED, CANCELED])

    def test_early_cancellation_is_remembered(self):
        check([], [("on_canceled", 8), ("on_placed", 8, 30), ("on_placed", 8, 30)])

    def test_nothing_is_charged_or_refunded_twice(self):
        check([], [PLACED, PLACED, CANCELED, CANCELED, PLACED])

    def test_amount_can_be_zero(self):
        check([], [("on_placed", 7, 0), ("on_placed", 7, 0), CANCELED])

    def test_no_order_is_forgotten(self):
        others = [("on_placed", order, 5) for order in range(10, 1500)]
        check([], [PLACED, *others, PLACED, CANCELED], seconds=1)

    def test_matches_the_model_on_random_events(self):
        for rng, size in cases(300, 12):
            steps = []
            for _ in range(size):
                order, cents = 1000 * rng.randrange(3), 499 * rng.randrange(3)
                steps.append(rng.choice([("on_placed", order, cents), ("on_canceled", order)]))
            check([], steps)
