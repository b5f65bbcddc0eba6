from practice import Problem, TestCase, cases

check = Problem(__file__, "longestCommonPrefix").check


class Tests(TestCase):
    def test_finds_the_common_prefix(self):
        check(["server", "serial", "serve"], expected="ser")
        check(["abc", "ab"], expected="ab")
        check(["abc"], expected="abc")

    def test_stops_at_the_first_difference(self):
        check(["cat", "cut"], expected="c")
        check(["ab", "cab", "ab"], expected="")

    def test_empty_words(self):
        for strs in ([""], ["", "a"], ["a", "", "a"]):
            check(strs, expected="")

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(300, 5):
            strs = ["".join(rng.choices("aaaab", k=rng.randint(1, 5))) for _ in range(size)]
            common = [strs[0][:i] for i in range(6) if all(s.startswith(strs[0][:i]) for s in strs)]
            check(strs, expected=common[-1])

    def test_largest_input(self):
        check(["a" * 200] * 199 + ["a" * 199 + "b"], expected="a" * 199)
        check(["a" * 200] * 200, expected="a" * 200)
