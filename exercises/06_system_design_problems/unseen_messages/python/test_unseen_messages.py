from practice import TestCase, TopLevelDesign, cases


class Model:
    def __init__(self):
        self.log, self.acked = [], 0

    def push(self, text):
        self.log.append([len(self.log) + 1, text])
        return len(self.log)

    def after(self, seen):
        return self.log[max(seen, self.acked) :]

    def ack(self, seen):
        self.acked = max(self.acked, min(seen, len(self.log)))


check = TopLevelDesign(__file__, "Outbox", Model).check
A, B, C = (("push", text) for text in "abc")


class Tests(TestCase):
    def test_messages_are_numbered_and_can_be_fetched_again(self):
        check([], [A, B, ("after", 0), ("after", 1), ("after", 2), ("after", 0)])

    def test_acknowledgment_is_cumulative(self):
        check([], [A, B, C, ("ack", 2), ("after", 0)])

    def test_numbering_continues_after_the_queue_is_emptied(self):
        check([], [A, B, ("after", 0), ("ack", 2), C, ("after", 0)])

    def test_late_acknowledgment_changes_nothing(self):
        check([], [A, B, C, ("ack", 2), ("ack", 1), ("ack", 2), ("after", 0)])

    def test_acknowledgment_does_not_affect_later_messages(self):
        check([], [A, ("ack", 2**60), B, ("after", 0)])

    def test_long_queue_loses_nothing(self):
        check([], [A] * 1500 + [("after", 0), ("ack", 1000), ("after", 0)], seconds=1)

    def test_matches_the_model_on_random_calls(self):
        steps = [A, B, C, ("push", "")] * 3
        steps += [(method, seen) for method in ("ack", "after") for seen in range(8)]
        for rng, size in cases(300, 20):
            check([], [*rng.choices(steps, k=size), ("after", 0)])
