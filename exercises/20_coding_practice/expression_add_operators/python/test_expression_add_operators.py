import re
from itertools import product

from practice import Problem, Rejected, TestCase, any_order, cases


def no_eval(*args):
    raise Rejected("called eval")


check = Problem(__file__, "addOperators", names={"eval": no_eval}).check


def expressions(num):
    gaps = product(["", "+", "-", "*"], repeat=len(num) - 1)
    texts = [num[0] + "".join(map(str.__add__, gap, num[1:])) for gap in gaps]
    return [text for text in texts if not re.search(r"\b0\d", text)]


class Tests(TestCase):
    def test_operands_may_have_several_digits(self):
        check("7", 7, expected=["7"])
        check("1234", 46, expected=["12+34"])
        check("1000000000", 10**9, expected=["1000000000"], seconds=2)

    def test_no_unary_minus(self):
        check("7", -7, expected=[])

    def test_multiplication_takes_precedence(self):
        check("234", -10, expected=["2-3*4"])
        check("234", 20, expected=[])

    def test_no_leading_zeros(self):
        check("306", 9, expected=any_order(["3+0+6", "3-0+6"]))
        check("00", 0, expected=any_order(["0+0", "0-0", "0*0"]))

    def test_matches_brute_force_on_random_digits(self):
        for rng, size in cases(60, 5):
            num = "".join(rng.choices("0012359", k=size))
            values = {text: eval(text) for text in expressions(num)}
            target = rng.choice(list(values.values()))
            check(num, target, expected=any_order([t for t in values if values[t] == target]))

    def test_nine_digits_are_fast_enough(self):
        check("987654321", 9995, expected=any_order(["9876+5*4*3*2-1"]), seconds=2)
