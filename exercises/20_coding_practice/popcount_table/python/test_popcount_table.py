from practice import Problem, TestCase

check = Problem(__file__, "countBits").check


def table(n):
    return [bin(i).count("1") for i in range(n + 1)]


class Tests(TestCase):
    def test_includes_both_ends(self):
        check(0, expected=[0])
        check(5, expected=[0, 1, 1, 2, 1, 2])

    def test_small_tables(self):
        for n in range(70):
            check(n, expected=table(n))

    def test_large_table_is_fast_enough(self):
        check(100_000, expected=table(100_000), seconds=2)
