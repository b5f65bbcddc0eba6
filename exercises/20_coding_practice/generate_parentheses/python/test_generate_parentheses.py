from itertools import product

from practice import Problem, TestCase, any_order

check = Problem(__file__, "generateParenthesis").check


def is_balanced(text):
    while "()" in text:
        text = text.replace("()", "")
    return not text


class Tests(TestCase):
    def test_one_and_two_pairs(self):
        check(1, expected=["()"])
        check(2, expected=any_order(["(())", "()()"]))

    def test_matches_brute_force_on_small_sizes(self):
        for n in range(3, 7):
            strings = map("".join, product("()", repeat=2 * n))
            check(n, expected=any_order(list(filter(is_balanced, strings))))

    def test_many_pairs_are_fast_enough(self):
        strings = [[""]]  # strings[n] has the balanced strings with n pairs.
        for _ in range(11):
            parts = zip(strings, reversed(strings))
            strings.append([f"({a}){b}" for inner, rest in parts for a in inner for b in rest])
        check(11, expected=any_order(strings[11]), seconds=1)
