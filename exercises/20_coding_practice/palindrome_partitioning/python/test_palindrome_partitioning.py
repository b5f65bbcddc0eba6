from itertools import product

from practice import Problem, TestCase, any_order, cases

check = Problem(__file__, "partition").check


def brute_force(s):
    gaps = product(["", " "], repeat=len(s) - 1)
    splits = [(s[0] + "".join(map(str.__add__, gap, s[1:]))).split() for gap in gaps]
    return [parts for parts in splits if all(part == part[::-1] for part in parts)]


class Tests(TestCase):
    def test_single_letters_are_palindromes(self):
        check("a", expected=[["a"]])
        check("abca", expected=[["a", "b", "c", "a"]])

    def test_even_and_odd_lengths(self):
        check("noon", expected=any_order([["n", "o", "o", "n"], ["n", "oo", "n"], ["noon"]]))
        check("eye", expected=any_order([["e", "y", "e"], ["eye"]]))

    def test_matches_brute_force_on_random_strings(self):
        for rng, size in cases(100, 8):
            s = "".join(rng.choices("aabc", k=size))
            check(s, expected=any_order(brute_force(s)))

    def test_long_palindromes_and_many_partitions(self):
        s = "abcdefghijklmnoonmlkjihgfedcba"
        partitions = [[*s[:i], s[i : 30 - i], *s[30 - i :]] for i in range(15)]
        check(s, expected=any_order([list(s), *partitions]), seconds=1)
        check("a" * 12, expected=any_order(brute_force("a" * 12)), seconds=1)

    def test_few_partitions_are_fast_enough(self):
        start = list("abc" * 9)
        check(
            "abc" * 9 + "eye",
            expected=any_order([start + ["e", "y", "e"], start + ["eye"]]),
            seconds=1,
        )
