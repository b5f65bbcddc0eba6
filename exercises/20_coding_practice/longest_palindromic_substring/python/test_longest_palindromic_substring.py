from itertools import combinations

from practice import Argument, OverBudget, Problem, TestCase, Valid, cases

check = Problem(__file__, "longestPalindrome").check


class CountedString(str):
    reads = 0

    def __getitem__(self, index):
        result = super().__getitem__(index)
        self.reads += len(result)
        if self.reads > 360_000:
            raise OverBudget("read more than 360,000 characters")
        return result


class Tests(TestCase):
    def test_odd_length(self):
        check("a", expected="a")
        check("xlevel", expected="level")

    def test_even_length(self):
        check("xredders", expected="redder")

    def test_is_case_sensitive(self):
        check("A11a", expected="11")

    def test_matches_brute_force_on_random_strings(self):
        for rng, size in cases(300, 12):
            s = "".join(rng.choices("aabbc", k=size))
            parts = [s[i:j] for i, j in combinations(range(size + 1), 2) if s[i:j] == s[i:j][::-1]]
            longest = max(map(len, parts))
            best = sorted({part for part in parts if len(part) == longest})
            check(s, expected=Valid(f"one of {best}", best.__contains__))

    def test_does_not_read_every_substring(self):
        check(
            Argument("abc" * 49 + "redder" + "abc" * 49, CountedString),
            expected="redder",
            seconds=1,
        )

    def test_long_string_is_fast_enough(self):
        check("a" * 498 + "bc" + "a" * 500, expected="a" * 500, seconds=1)
        check("ab" * 250 + "ba" * 250, expected="ab" * 250 + "ba" * 250, seconds=1)
