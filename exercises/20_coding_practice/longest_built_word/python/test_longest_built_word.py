from itertools import product

from practice import Problem, TestCase, cases

check = Problem(__file__, "longestWord").check


def all_words(length):
    return ["".join(letters) for letters in product("ba", repeat=length)]


class Tests(TestCase):
    def test_finds_the_longest_buildable_word(self):
        check(["go", "gold", "g", "gol", "god", "silver"], expected="gold")
        check(["z" * n for n in range(30, 0, -1)], expected="z" * 30)

    def test_every_prefix_must_be_a_word(self):
        check(["a", "abc", "abcd"], expected="a")
        check(["ab", "abc"], expected="")

    def test_breaks_ties_alphabetically(self):
        check(["b", "ba", "a", "az", "c", "ca"], expected="az")

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(300, 16):
            words = ["".join(rng.choices("ab", k=rng.randint(1, 4))) for _ in range(size)]
            good = [w for w in words if all(w[:i] in words for i in range(1, len(w)))]
            check(words, expected=max(sorted(good), key=len, default=""))

    def test_large_list_is_fast_enough(self):
        words = [word for length in range(13, 0, -1) for word in all_words(length)]
        words += [word + "z" for word in all_words(14)]
        check(words, expected="a" * 13, seconds=1)
