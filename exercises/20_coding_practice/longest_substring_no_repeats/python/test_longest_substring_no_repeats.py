from itertools import combinations

from practice import Problem, TestCase, cases

check = Problem(__file__, "lengthOfLongestSubstring").check


class Tests(TestCase):
    def test_finds_the_longest_substring(self):
        check("abcbde", expected=4)
        check("zzz", expected=1)

    def test_empty_string(self):
        check("", expected=0)

    def test_any_character_counts(self):
        check(" ", expected=1)
        check("aA 1!a", expected=5)

    def test_ignores_repeats_before_the_window(self):
        check("abba", expected=2)
        check("abbcda", expected=4)

    def test_matches_brute_force_on_random_strings(self):
        for rng, size in cases(300, 12):
            s = "".join(rng.choices("abcde", k=size))
            ranges = combinations(range(size + 1), 2)
            check(s, expected=max(j - i for i, j in ranges if len(set(s[i:j])) == j - i))

    def test_long_string_is_fast_enough(self):
        check("".join(map(chr, range(32, 127))) * 2_000, expected=95, seconds=1)
