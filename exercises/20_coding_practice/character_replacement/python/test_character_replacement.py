from itertools import combinations

from practice import Problem, TestCase, cases

check = Problem(__file__, "characterReplacement").check


class Tests(TestCase):
    def test_replaces_up_to_k_letters(self):
        check("ABAACA", 1, expected=4)
        check("BAAAC", 2, expected=5)

    def test_no_replacements(self):
        check("AZZZAA", 0, expected=3)

    def test_run_cannot_be_longer_than_the_string(self):
        check("A", 1, expected=1)
        check("AAB", 3, expected=3)

    def test_matches_brute_force_on_random_strings(self):
        for rng, size in cases(300, 14):
            s, k = "".join(rng.choices("ABZ", k=size)), rng.randint(0, min(size, 3))
            parts = [s[i:j] for i, j in combinations(range(size + 1), 2)]
            lengths = [len(p) for p in parts if len(p) - max(map(p.count, "ABZ")) <= k]
            check(s, k, expected=max(lengths))

    def test_long_string_is_fast_enough(self):
        check("ABCD" * 7_500, 12_000, expected=16_001, seconds=1)
        check("A" * 14_000 + "B" * 16_000, 0, expected=16_000, seconds=1)
        check("ABCDEFGHIJKLMNOPQRSTUVWXY" * 1_200, 30_000, expected=30_000, seconds=1)
