import ast
from pathlib import Path

from practice import Problem, Rejected, TestCase, cases


def no_add(*args):
    raise Rejected("called a function of the operator module")


problem = Problem(__file__, "getSum", names={"add": no_add, "sub": no_add})
check = problem.check


def adds_or_subtracts(node):
    if isinstance(getattr(node, "op", None), (ast.Add, ast.Sub)):
        return any(isinstance(part, ast.Name) for part in ast.walk(node))
    names = {getattr(node, field, None) for field in ("id", "attr", "module")}
    if isinstance(node, ast.Call) and ast.unparse(node.func) == "sum":
        return True
    return bool(names & {"operator", "fsum", "__add__", "__sub__"})


class Tests(TestCase):
    def test_carries(self):
        check(0, 0, expected=0)
        check(5, 7, expected=12)
        check(511, 1, expected=512)
        check(1000, 1000, expected=2000)

    def test_negative_numbers(self):
        for a, b in (-1, 0), (0, -1), (-1000, -1000), (3, -8), (-1, 1), (8, -3):
            check(a, b, expected=a + b)

    def test_matches_addition_on_random_pairs(self):
        for rng, size in cases(300, 1000):
            a, b = rng.randint(-size, size), rng.randint(-size, size)
            check(a, b, expected=a + b)

    def test_does_not_add_or_subtract(self):
        check(1, 2, expected=3)
        for node in ast.walk(ast.parse(Path(problem.path).read_bytes())):
            if adds_or_subtracts(node):
                self.fail(f"line {node.lineno} adds or subtracts")
