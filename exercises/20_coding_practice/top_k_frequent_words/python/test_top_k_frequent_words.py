from itertools import islice, product
from random import Random
from string import ascii_lowercase

from practice import Problem, TestCase, cases

check = Problem(__file__, "topKFrequent").check


class Tests(TestCase):
    def test_most_frequent_comes_first(self):
        check(["jam", "tea", "tea"], 2, expected=["tea", "jam"])

    def test_ties_are_alphabetical(self):
        check(["b", "ab", "a"], 3, expected=["a", "ab", "b"])

    def test_ties_decide_which_words_make_the_cut(self):
        check(["tea", "pie", "tea", "jam"], 2, expected=["tea", "jam"])

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(300, 16):
            words = rng.choices(["a", "aa", "ab", "b", "ba", "z"], k=size)
            ranked = sorted(sorted(set(words)), key=words.count, reverse=True)
            k = rng.randint(1, len(ranked))
            check(words, k, expected=ranked[:k])

    def test_large_list_is_fast_enough(self):
        words = ["".join(letters) for letters in islice(product(ascii_lowercase, repeat=4), 20_000)]
        shuffled = Random(1).sample(words + words[-5_000:], 25_000)
        check(shuffled, 10_000, expected=words[-5_000:] + words[:5_000], seconds=1)
