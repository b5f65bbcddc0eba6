from itertools import combinations

from practice import Problem, TestCase, cases

check = Problem(__file__, "minWindow").check


class Tests(TestCase):
    def test_finds_the_shortest_window(self):
        check("axxbca", "ab", expected="bca")
        check("a", "a", expected="a")

    def test_repeated_letters_are_all_needed(self):
        check("axxbaca", "aab", expected="baca")

    def test_returns_an_empty_string_without_a_window(self):
        check("a", "aa", expected="")
        check("abc", "A", expected="")

    def test_matches_brute_force_on_random_strings(self):
        for rng, size in cases(400, 12):
            s = "".join(rng.choices("abcA", k=size))
            t = "".join(rng.choices("abcA", k=rng.randint(1, 4)))
            parts = [s[i:j] for i, j in combinations(range(size + 1), 2)]
            covers = sorted((p for p in parts if all(p.count(c) >= t.count(c) for c in t)), key=len)
            if len(covers) < 2 or len(covers[0]) < len(covers[1]):
                check(s, t, expected=covers[0] if covers else "")

    def test_long_strings_are_fast_enough(self):
        s, t = "ab" * 20_000 + "c" + "x" * 9_999, "a" * 10_000 + "b" * 10_000 + "c"
        check(s, t, expected="ab" * 10_000 + "c", seconds=3)
        check("c" + "ab" * 24_999, "ab" * 9_999 + "cc", expected="", seconds=3)

    def test_longest_window(self):
        s = "a" + "x" * 99_998 + "Z"
        check(s, "Za", expected=s, seconds=3)
