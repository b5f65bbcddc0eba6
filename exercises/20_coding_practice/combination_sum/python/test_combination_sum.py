from itertools import combinations_with_replacement, product

from practice import Problem, TestCase, any_order, cases

check = Problem(__file__, "combinationSum").check


def brute_force(sizes, target):
    choices = product(*([[size] * n for n in range(target // size + 1)] for size in sizes))
    return [sum(choice, []) for choice in choices if sum(map(sum, choice)) == target]


class Tests(TestCase):
    def test_reuses_sizes(self):
        check([2], 6, expected=[[2, 2, 2]])

    def test_no_combination(self):
        check([2, 40], 1, expected=[])
        check([4, 6], 9, expected=[])

    def test_lists_each_combination_once(self):
        check([5, 3, 4], 12, expected=any_order([[3, 3, 3, 3], [3, 4, 5], [4, 4, 4]], nested=True))

    def test_matches_brute_force_on_random_inputs(self):
        for rng, target in cases(200, 20):
            sizes = rng.sample(range(2, 14), rng.randint(1, 5))
            check(sizes, target, expected=any_order(brute_force(sizes, target), nested=True))

    def test_many_orderings_are_fast_enough(self):
        check([5, 2, 3], 60, expected=any_order(brute_force([5, 2, 3], 60), nested=True), seconds=1)
        sizes = range(11, 41)
        choices = (c for n in (2, 3) for c in combinations_with_replacement(sizes, n))
        found = [list(choice) for choice in choices if sum(choice) == 43]
        check(sizes[::-1], 43, expected=any_order(found, nested=True), seconds=1)
