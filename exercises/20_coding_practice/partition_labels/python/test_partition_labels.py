from itertools import count
from string import ascii_lowercase

from practice import Argument, Problem, Rejected, TestCase, cases

check = Problem(__file__, "partitionLabels").check


def counted_string(s):
    searches = count(1)

    class CountedString(str):
        def rfind(self, *args):
            if next(searches) > 1_000:
                raise Rejected("searched the string more than 1,000 times")
            return super().rfind(*args)

        rindex = rfind

    return CountedString(s)


class Tests(TestCase):
    def test_distinct_letters_are_separate_parts(self):
        check("a", expected=[1])
        check("zab", expected=[1, 1, 1])

    def test_keeps_each_letter_in_one_part(self):
        check("abca", expected=[4])
        check("xyxzywvv", expected=[5, 1, 2])

    def test_matches_brute_force_on_random_strings(self):
        for rng, size in cases(250, 16):
            s = "".join(ascii_lowercase[i // 2 + rng.randrange(4)] for i in range(size))
            cuts = [i for i in range(size + 1) if not set(s[:i]) & set(s[i:])]
            check(s, expected=[b - a for a, b in zip(cuts, cuts[1:])])

    def test_long_string_is_fast_enough(self):
        s = Argument("ab" * 25_000 + "c" + "z" * 49_999, counted_string)
        check(s, expected=[50_000, 1, 49_999], seconds=1)
