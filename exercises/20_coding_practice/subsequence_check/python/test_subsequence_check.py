from itertools import combinations

from practice import Problem, TestCase, cases

check = Problem(__file__, "isSubsequence").check


class Tests(TestCase):
    def test_letters_must_be_in_order(self):
        check("ace", "abcde", expected=True)
        check("aec", "abcde", expected=False)

    def test_each_letter_matches_once(self):
        check("aa", "abc", expected=False)

    def test_empty_strings(self):
        check("", "", expected=True)
        check("", "abc", expected=True)
        check("a", "", expected=False)

    def test_matches_brute_force_on_random_strings(self):
        for rng, size in cases(400, 9):
            s = "".join(rng.choices("abc", k=rng.randint(1, 4)))
            t = "".join(rng.choices("abc", k=size))
            check(s, t, expected=tuple(s) in combinations(t, len(s)))

    def test_long_strings_are_fast_enough(self):
        check("ab" * 10_000, "acb" * 20_000, expected=True, seconds=1)
        check("ab" * 9_999 + "az", "z" + "acb" * 19_999, expected=False, seconds=1)
