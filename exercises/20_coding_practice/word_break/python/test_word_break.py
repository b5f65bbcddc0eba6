import re

from practice import Problem, TestCase, cases

check = Problem(__file__, "wordBreak").check


class Tests(TestCase):
    def test_words_must_cover_the_text(self):
        check("petshop", ["shop", "pet"], expected=True)
        check("petshops", ["shop", "pet"], expected=False)
        check("carpet", ["carp", "pet"], expected=False)

    def test_words_can_be_reused(self):
        check("abcdefghijklmnopqrst" * 15, ["abcdefghijklmnopqrst"], expected=True)

    def test_longest_or_shortest_match_can_be_a_dead_end(self):
        check("carpetshop", ["car", "carpets", "pet", "shop"], expected=True)
        check("carpet", ["car", "carpet"], expected=True)

    def test_matches_a_regular_expression_on_random_texts(self):
        for rng, size in cases(200, 10):
            s = "".join(rng.choices("ab", k=size))
            words = rng.sample("a b aa ab ba bb aab aba abb bab bba abab".split(), 4)
            check(s, words, expected=bool(re.fullmatch(f"({'|'.join(words)})+", s)))

    def test_many_dead_ends_are_fast_enough(self):
        words = ["a" * size for size in range(1, 21)] + ["bb"]
        check("a" * 75 + "b" + "a" * 74, words, expected=False, seconds=1)
        check("a" * 74 + "bb" + "a" * 74, words, expected=True, seconds=1)
