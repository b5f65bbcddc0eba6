from practice import OverBudget, Problem, TestCase


def search(method, n, first_bad):
    calls = 0

    def is_bad(version):
        nonlocal calls
        calls += 1
        if calls > 100:
            raise OverBudget("called isBadVersion more than 100 times")
        return version >= first_bad

    problem.module.isBadVersion = is_bad
    return method(n)


problem = Problem(__file__, "firstBadVersion", call=search)
check = problem.check


class Tests(TestCase):
    def test_finds_the_first_bad_version(self):
        check(10, 7, expected=7)

    def test_every_case_with_few_versions(self):
        for n in range(1, 21):
            for bad in range(1, n + 1):
                check(n, bad, expected=bad)

    def test_makes_few_calls(self):
        n = 2**31 - 1
        for bad in (1, 2, 1_000, 123_456_789, 2**30, 2**30 + 1, 1_999_999_999, n - 1, n):
            check(n, bad, expected=bad)
