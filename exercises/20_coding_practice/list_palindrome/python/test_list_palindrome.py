from itertools import product

from practice import Problem, TestCase, linked

check = Problem(__file__, "isPalindrome").check


class Tests(TestCase):
    def test_palindromes(self):
        for values in ([7], [1, 2, 1], [1, 2, 2, 1]):
            check(linked(values), expected=True)

    def test_other_lists(self):
        for values in ([1, 2], [1, 2, 3, 1], [1, 2, 1, 2]):
            check(linked(values), expected=False)

    def test_all_short_lists(self):
        for size in range(1, 9):
            for values in map(list, product([0, 9], repeat=size)):
                check(linked(values), expected=values == values[::-1])

    def test_long_lists_are_fast_enough(self):
        half = list(range(10)) * 2_500
        check(linked(half + half[::-1]), expected=True, seconds=1)
        check(linked([1] * 6_000 + [2] + [1] * 6_001), expected=False, seconds=1)
