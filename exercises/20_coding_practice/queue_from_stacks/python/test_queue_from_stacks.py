from collections import deque

from practice import Design, Problem, TestCase, cases


class Model(deque):
    push, pop = deque.append, deque.popleft

    def peek(self):
        return self[0]

    def empty(self):
        return not self


def fill_and_drain(push, values):
    queue, result = push.__self__, []
    for value in values:
        push(value)
    for _ in range(5_000):
        result += [queue.peek(), queue.pop()]
        push(9)
    return result[1::2] + [queue.pop() for _ in range(75_000)]


check = Design(__file__, "MyQueue", Model).check
check_large = Problem(__file__, "push", class_name="MyQueue", call=fill_and_drain).check


class Tests(TestCase):
    def test_returns_the_oldest_value(self):
        check([], [("empty",), ("push", 1), ("push", 2), ("peek",), ("pop",), ("empty",)])

    def test_keeps_the_order_when_calls_are_interleaved(self):
        check([], [("push", 1), ("push", 2), ("pop",), ("push", 3), ("peek",)])

    def test_matches_the_model_on_random_operations(self):
        for rng, size in cases(200, 40):
            steps, length = [], 0
            for name in rng.choices(["push", "push", "pop", "peek", "empty"], k=size):
                if length or name in ("push", "empty"):
                    steps.append((name, rng.randint(1, 9)) if name == "push" else (name,))
                    length += (name == "push") - (name == "pop")
            check([], steps + [("empty",)])

    def test_long_queue_is_fast_enough(self):
        values = [1, 2, 3, 4, 5, 6] * 20_000
        check_large(values, expected=values[:80_000], seconds=1)
