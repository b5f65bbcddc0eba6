from practice import Problem, TestCase, cases

check = Problem(__file__, "isPalindrome").check


class Tests(TestCase):
    def test_ignores_case_and_punctuation(self):
        check("Was it a rat I saw?", expected=True)
        check("Was it a rat?", expected=False)

    def test_nothing_to_compare(self):
        check(" ", expected=True)
        check(".,!", expected=True)

    def test_only_letters_and_digits_count(self):
        for char in map(chr, range(32, 127)):
            check(f"{char}ab-a", expected=not char.isalnum())
        check("0P", expected=False)

    def test_matches_brute_force_on_random_strings(self):
        for rng, size in cases(400, 9):
            s = "".join(rng.choices("aAb1 _,", k=size))
            kept = [char for char in s.lower() if char in "ab1"]
            check(s, expected=kept == kept[::-1])

    def test_long_strings_are_fast_enough(self):
        check("Ab1c" * 25_000 + "C1Ba" * 25_000, expected=True, seconds=1)
        check("a" * 5_000 + "b,c" + "a" * 5_000, expected=False)
