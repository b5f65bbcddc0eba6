from string import ascii_lowercase

from practice import Problem, TestCase, cases

check = Problem(__file__, "isAnagram").check


class Tests(TestCase):
    def test_order_does_not_matter(self):
        check("listen", "silent", expected=True)
        check("a", "a", expected=True)

    def test_letters_and_counts_must_match(self):
        for s, t in [
            ("aab", "abb"),
            ("ad", "bc"),
            ("aa", "zz"),
            ("agh", "def"),
            ("abbbc", "aabcc"),
        ]:
            check(s, t, expected=False)

    def test_lengths_must_match(self):
        check("ab", "abc", expected=False)
        check("aba", "ab", expected=False)

    def test_matches_sorting_on_random_strings(self):
        for rng, size in cases(300, 7):
            s = "".join(rng.choices("abcz", k=size))
            t = "".join(rng.sample(list(s + rng.choice("abcz")), size))
            check(s, t, expected=sorted(s) == sorted(t))

    def test_long_strings_are_fast_enough(self):
        s = "".join(letter * 10_000 for letter in ascii_lowercase)
        check(s, s[::-1], expected=True, seconds=1.5)
        check(s, s[1:] + "b", expected=False, seconds=1.5)
