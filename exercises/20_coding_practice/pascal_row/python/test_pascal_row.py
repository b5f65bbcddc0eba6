from math import comb

from practice import Problem, TestCase

check = Problem(__file__, "getRow").check


class Tests(TestCase):
    def test_first_rows(self):
        check(0, expected=[1])
        check(1, expected=[1, 1])

    def test_inner_entries_are_sums(self):
        check(4, expected=[1, 4, 6, 4, 1])

    def test_every_row(self):
        for n in range(33, -1, -1):
            check(n, expected=[comb(n, k) for k in range(n + 1)])
