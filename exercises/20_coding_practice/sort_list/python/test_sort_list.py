from random import Random

from practice import Problem, TestCase, cases, linked, list_values

check = Problem(__file__, "sortList", view=list_values).check


class Tests(TestCase):
    def test_empty_list_and_single_node(self):
        check(linked([]), expected=[])
        check(linked([7]), expected=[7])

    def test_sorts_the_values(self):
        check(linked([2, 1]), expected=[1, 2])
        check(linked([3, 1, 2]), expected=[1, 2, 3])

    def test_sorts_random_lists_with_duplicates(self):
        for rng, size in cases(200, 20):
            values = rng.choices(range(-6, 7), k=size)
            check(linked(values), expected=sorted(values))

    def test_long_lists_are_fast_enough(self):
        values = list(range(20_000))
        check(linked(Random(1).sample(values, 20_000)), expected=values, seconds=2)
        check(linked(values), expected=values, seconds=2)
        check(linked(values[::-1]), expected=values, seconds=2)
        extremes = [100_000, -100_000] * 10_000
        check(linked(extremes), expected=sorted(extremes), seconds=2)
