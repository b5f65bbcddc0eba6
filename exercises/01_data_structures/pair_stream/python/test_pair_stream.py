import tracemalloc
from collections import defaultdict

from practice import (
    CONSTANT_PER_CALL,
    OverBudget,
    TestCase,
    TopLevel,
    TopLevelDesign,
    Valid,
    cases,
    grows,
)

NONE = Valid("None", lambda actual: actual is None)


class Tests(TestCase):
    def test_returns_the_position_of_the_match(self):
        check(0, [70, 20, -20, -70])
        check(10, [3, -3, 7, 13])

    def test_does_not_pair_an_amount_with_itself(self):
        check(10, [5, 5])
        check(0, [0, 0])

    def test_amount_is_paired_only_once(self):
        check(0, [70, -70, -70])
        check(0, [70, -70, 70, -70])

    def test_oldest_match_comes_first(self):
        check(0, [70, 20, 70, -70, -70, -70])
        check(0, [70, 70, 70, -70, 70, -70, -70, -70])

    def test_matches_the_model_on_random_streams(self):
        for rng, size in cases(200, 30):
            check(rng.randint(-2, 2), rng.choices(range(-3, 4), k=size))

    @grows(CONSTANT_PER_CALL, 125, 16_000, "open amounts")
    def test_many_open_amounts_are_fast_enough(self, rng, size):
        scenario = "PairStream(0): push 1 to n, and then -n to -1"
        check(0, [*range(1, size + 1), *range(-size, 0)], scenario=scenario)

    @grows(CONSTANT_PER_CALL, 1_500, 192_000, "open amounts")
    def test_many_equal_amounts_are_fast_enough(self, rng, size):
        problem = TopLevel(__file__, "PairStream", call=push_equal_amounts)
        scenario = "PairStream(0): push(70) n times, and then push(-70) n times"
        problem.check(0, size, expected=list(range(size)), scenario=scenario)

    def test_forgets_paired_amounts(self):
        problem = TopLevel(__file__, "PairStream", call=push_pairs_with_memory_limit)
        scenario = (
            "PairStream(0)\n"
            "push(10**9)\n"
            "push(1), push(-1), push(2), push(-2), ..., push(4999), push(-4999)\n"
            "push(-10**9)\n"
            "At most two amounts are open at a time, so memory use must not grow (rule 5)."
        )
        problem.check(0, expected=0, seconds=1, scenario=scenario)


class Model:
    def __init__(self, target):
        self.target, self.pushed, self.open = target, 0, defaultdict(list)

    def push(self, amount):
        self.pushed += 1
        if matches := self.open[self.target - amount]:
            return matches.pop(0)
        self.open[amount].append(self.pushed - 1)
        return NONE


def push_pairs_with_memory_limit(stream_class, target):
    tracemalloc.start()
    try:
        stream = stream_class(target)
        stream.push(10**9)  # This amount stays open.
        for amount in range(1, 5000):
            stream.push(amount)
            stream.push(target - amount)
        if tracemalloc.get_traced_memory()[1] > 64 * 1024:
            raise OverBudget("used more than 64 KiB of memory")
        return stream.push(target - 10**9)
    finally:
        tracemalloc.stop()


def push_equal_amounts(stream_class, target, count):
    stream = stream_class(target)
    for _ in range(count):
        stream.push(70)
    return [stream.push(target - 70) for _ in range(count)]


design = TopLevelDesign(__file__, "PairStream", Model)


def check(target, amounts, scenario=""):
    design.check([target], [("push", amount) for amount in amounts], scenario=scenario)
