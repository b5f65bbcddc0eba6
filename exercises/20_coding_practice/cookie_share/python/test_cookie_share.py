from practice import Problem, TestCase, cases

check = Problem(__file__, "findContentChildren").check


def brute_force(g, s):
    if not g:
        return 0
    fits = [i for i, size in enumerate(s) if size >= g[0]]
    return max([brute_force(g[1:], s)] + [1 + brute_force(g[1:], s[:i] + s[i + 1 :]) for i in fits])


class Tests(TestCase):
    def test_cookie_must_be_large_enough(self):
        check([3, 1, 2], [1, 2, 2], expected=2)
        check([2], [1, 1], expected=0)

    def test_one_cookie_per_child(self):
        check([1, 1], [2**31 - 1], expected=1)
        check([1], [5, 5], expected=1)
        check([1], [], expected=0)

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(300, 5):
            g, s = (rng.choices(range(1, 8), k=k) for k in (size, rng.randint(0, 5)))
            check(g, s, expected=brute_force(g, s))

    def test_long_lists_are_fast_enough(self):
        g, s = list(range(200_000, 50_000, -1)), list(range(150_000, 0, -1))
        check(g, s, expected=100_000, seconds=1)
        # No cookie is large enough, so a search never ends early.
        check(list(range(50_001, 100_001)), list(range(1, 50_001)), expected=0, seconds=1)
