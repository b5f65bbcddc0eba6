from itertools import product

from practice import LINEAR, Problem, TestCase, cases, grows

check = Problem(__file__, "isValid").check


def brute_force(s):
    shorter = s.replace("()", "").replace("[]", "").replace("{}", "")
    return not s if shorter == s else brute_force(shorter)


class Tests(TestCase):
    def test_accepts_balanced_brackets(self):
        check("{[]}()", expected=True)

    def test_closes_the_most_recent_bracket(self):
        check("([)]", expected=False)

    def test_every_bracket_needs_a_partner(self):
        check("((", expected=False)
        check("())", expected=False)

    def test_matches_brute_force_on_short_strings(self):
        for size in range(1, 5):
            for s in map("".join, product("()[]{}", repeat=size)):
                check(s, expected=brute_force(s))

    def test_matches_brute_force_on_random_strings(self):
        for rng, size in cases(200, 8):
            chars = []
            for pair in rng.choices(["()", "[]", "{}"], k=size):
                i = rng.randint(0, len(chars))
                chars[i:i] = pair
            i = rng.randrange(len(chars))
            chars[i : i + 2] = chars[i : i + 2][::-1]
            check("".join(chars), expected=brute_force("".join(chars)))

    @grows(LINEAR, 4_000, 2_000_000, "brackets")
    def test_deep_nesting_is_fast_enough(self, rng, size):
        s = "([{" * (size // 6) + "}])" * (size // 6)
        check(s, expected=True, scenario="([{([{ ... }])}])")
