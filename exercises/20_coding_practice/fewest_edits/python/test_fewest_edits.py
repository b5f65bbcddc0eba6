from practice import Problem, TestCase, cases

check = Problem(__file__, "minDistance").check


def brute_force(a, b):
    if not a or not b:
        return len(a + b)
    if a[0] == b[0]:
        return brute_force(a[1:], b[1:])
    return 1 + min(brute_force(a[1:], b), brute_force(a, b[1:]), brute_force(a[1:], b[1:]))


class Tests(TestCase):
    def test_inserts_deletes_and_replaces(self):
        check("cache", "catch", expected=2)
        check("host", "post", expected=1)
        check("host", "host", expected=0)

    def test_empty_words(self):
        check("", "", expected=0)
        check("abc", "", expected=3)
        check("", "abc", expected=3)

    def test_swap_takes_two_edits(self):
        check("form", "from", expected=2)

    def test_matches_brute_force_on_random_words(self):
        for rng, size in cases(300, 7):
            a, b = ("".join(rng.choices("abc", k=k)) for k in (size, rng.randint(1, 7)))
            check(a, b, expected=brute_force(a, b))

    def test_largest_distances(self):
        check("a" * 500, "", expected=500, seconds=1)
        check("b" * 20, "a" * 500, expected=500, seconds=1)

    def test_long_words_are_fast_enough(self):
        check("abcde" * 36, "edxbay" * 30, expected=139, seconds=1)
        text = "abcdefghijklmnopqrstuvw" * 5
        check("x" * 55 + text, text + "y" * 55, expected=110, seconds=1)
