from itertools import permutations

from practice import OverBudget, Problem, TestCase, cases


def search(method, matrix):
    n, calls = len(matrix), 0

    def knows(a, b):
        nonlocal calls
        calls += 1
        if calls > 5 * n:
            raise OverBudget(f"called knows more than {5 * n} times")
        return matrix[a][b] == 1

    problem.module.knows = knows
    return method(n)


problem = Problem(__file__, "findCelebrity", call=search)


def check(n, knows):
    matrix = [[int(a == b or knows(a, b)) for b in range(n)] for a in range(n)]
    found = [c for c in range(n) if sum(matrix[c]) == 1 and all(row[c] for row in matrix)]
    problem.check(matrix, expected=found[0] if found else -1)


class Tests(TestCase):
    def test_all_small_groups(self):
        for n in (2, 3):
            for bits in range(2 ** (n * n)):
                check(n, lambda a, b, n=n, bits=bits: bits >> (a * n + b) & 1)

    def test_random_groups(self):
        for rng, n in cases(150, 8, min_size=4):
            star = rng.randrange(n)
            edges = {(a, b) for a, b in permutations(range(n), 2) if rng.random() < 0.5}
            edges = {(a, b) for a, b in edges if a != star} | {(a, star) for a in range(n)}
            edges ^= {tuple(rng.sample(range(n), 2))}
            check(n, lambda a, b, edges=edges: (a, b) in edges)

    def test_makes_few_calls(self):
        check(100, lambda a, b: a < b)
        check(100, lambda a, b: a > b)
        check(100, lambda a, b: b == 99)
        check(100, lambda a, b: a != 98)
