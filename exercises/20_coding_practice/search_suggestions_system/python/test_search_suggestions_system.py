from itertools import accumulate, product

from practice import Problem, TestCase, cases

check = Problem(__file__, "suggestedProducts").check


class Tests(TestCase):
    def test_suggests_the_first_three_matches(self):
        suggestions = [["pan", "peg", "pen"], ["peg", "pen", "pencil"], []]
        check(["pen", "pan", "pencil", "peg"], "pet", expected=suggestions)

    def test_product_is_a_prefix_of_itself(self):
        check(["ab", "a"], "ab", expected=[["a", "ab"], ["ab"]])

    def test_returns_a_list_for_every_keystroke(self):
        check(["cat"], "bat", expected=[[], [], []])
        check(["z"], "zzz", expected=[["z"], [], []])

    def test_matches_a_linear_scan_on_random_catalogs(self):
        words = ["".join(w) for size in range(1, 5) for w in product("abz", repeat=size)]
        for rng, size in cases(200, 40):
            products, typed = rng.sample(words, size), rng.choice(words)
            matches = [[p for p in products if p.startswith(start)] for start in accumulate(typed)]
            check(products, typed, expected=[sorted(found)[:3] for found in matches])

    def test_large_catalog_is_fast_enough(self):
        products = [*map("".join, product("nmlkjihgfedcba", repeat=4)), "z" * 500]
        check(products, "z" * 4000, expected=[["z" * 500]] * 500 + [[]] * 3500, seconds=3)

        # This word sorts before the rest of the catalog instead of after it.
        products = [*map("".join, product("onmlkjihgfedcb", repeat=4)), "a" * 500]
        check(products, "a" * 4000, expected=[["a" * 500]] * 500 + [[]] * 3500, seconds=3)
