from itertools import combinations

from practice import Problem, TestCase, cases

check = Problem(__file__, "longestCommonSubsequence").check


def subsequences(text):
    return {s for size in range(len(text) + 1) for s in combinations(text, size)}


class Tests(TestCase):
    def test_may_skip_letters(self):
        check("stone", "longest", expected=3)

    def test_keeps_the_order(self):
        check("abc", "cba", expected=1)
        check("abc", "z", expected=0)

    def test_matches_each_letter_once(self):
        check("a", "aaa", expected=1)
        check("aaa", "a", expected=1)

    def test_matches_brute_force_on_random_texts(self):
        for rng, size in cases(200, 8):
            a, b = ("".join(rng.choices("abc", k=k)) for k in (size, rng.randint(1, 8)))
            check(a, b, expected=max(map(len, subsequences(a) & subsequences(b))))

    def test_matches_may_be_far_apart(self):
        long, short = "x" * 970 + "abc" * 10, "abc" * 10 + "yyy"
        check(long, short, expected=30, seconds=1)
        check(short, long, expected=30, seconds=1)

    def test_long_texts_are_fast_enough(self):
        check("abcde" * 40, "edxba" * 40, expected=79, seconds=1)
        check("ab" * 100, "cd" * 100, expected=0, seconds=1)
