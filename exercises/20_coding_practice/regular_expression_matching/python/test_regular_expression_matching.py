import re

from practice import Problem, TestCase, cases

check = Problem(__file__, "isMatch").check


class Tests(TestCase):
    def test_must_match_the_entire_text(self):
        check("error", "e.ror", expected=True)
        check("error", "er*", expected=False)
        check("error", "error.", expected=False)

    def test_star_can_match_nothing(self):
        check("error", "x*e.*rx*y*", expected=True)

    def test_star_can_leave_letters_for_the_rest(self):
        check("aaa", "a*aa", expected=True)

    def test_matches_the_re_module_on_random_patterns(self):
        for rng, size in cases(400, 6):
            s = "".join(rng.choices("ab", k=rng.randint(1, 6)))
            p = "".join(rng.choices(["a", "b", ".", "a*", "b*", ".*"], k=size))
            check(s, p, expected=bool(re.fullmatch(p, s)))

    def test_many_stars_are_fast_enough(self):
        check("a" * 21, "a*.*" * 5 + "ba*", expected=False)
        check("a" * 21, "a*b" + ".*a*" * 5, expected=False)
        check("b" + "a" * 20, "b" + ".*a*" * 5 + "ba", expected=False)
        check("a" * 20 + "b", "b" + "a*.*" * 5 + "b", expected=False)
