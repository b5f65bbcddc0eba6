import ast
from pathlib import Path

from practice import Problem, Rejected, TestCase, cases, close_to


def no_pow(*args):
    raise Rejected("called the built-in pow")


problem = Problem(__file__, "myPow", names={"pow": no_pow})
check = problem.check


def uses_built_in_power(node):
    if isinstance(getattr(node, "op", None), ast.Pow):
        exponent = node.right if isinstance(node, ast.BinOp) else node.value
        return not isinstance(exponent, ast.Constant)
    return isinstance(node, ast.Attribute) and ast.unparse(node) == "math.pow"


class Tests(TestCase):
    def test_positive_exponents(self):
        check(2.0, 11, expected=close_to(2048))
        check(-2.0, 3, expected=close_to(-8))
        check(0.0, 5, expected=close_to(0))

    def test_zero_and_negative_exponents(self):
        check(-7.5, 0, expected=close_to(1))
        check(2.0, -3, expected=close_to(0.125))

    def test_matches_the_built_in_power_on_random_inputs(self):
        for rng, size in cases(200, 12):
            x, n = rng.choice([-1, 1]) * rng.randint(50, 200) / 100, rng.randint(-size, size)
            check(x, n, expected=close_to(x**n))

    def test_huge_exponents_are_fast_enough(self):
        for x in (1.000000001, -1.0, -0.999999999):
            for n in (2**31 - 1, -(2**31)):
                check(x, n, expected=close_to(x**n))

    def test_tiny_results_round_to_zero(self):
        check(2.0, -(2**31), expected=close_to(0))
        check(0.5, 2**31 - 1, expected=close_to(0))

    def test_does_not_use_the_built_in_power(self):
        check(3.0, 2, expected=close_to(9))
        for node in ast.walk(ast.parse(Path(problem.path).read_bytes())):
            if uses_built_in_power(node):
                self.fail(f"line {node.lineno} uses the built-in power")
