import itertools
from itertools import permutations

from practice import Problem, Rejected, TestCase, Valid, any_order


def few_permutations(*args):
    for count, permutation in enumerate(permutations(*args)):
        if count > 500_000:
            raise Rejected("generated more than 500,000 permutations")
        yield permutation


def call(method, n):
    itertools.permutations = problem.module.permutations = few_permutations
    try:
        return method(n)
    finally:
        itertools.permutations = permutations


problem = Problem(__file__, "solveNQueens", call=call)
check = problem.check


def draw(columns):
    return ["".join(".Q"[i == column] for i in range(len(columns))) for column in columns]


def is_safe(columns):
    lines = {
        line for r, c in enumerate(columns) for line in [("|", c), ("/", r + c), ("\\", r - c)]
    }
    return len(lines) == 3 * len(columns)


class Tests(TestCase):
    def test_one_queen(self):
        check(1, expected=[["Q"]])

    def test_no_placement(self):
        check(2, expected=[])
        check(3, expected=[])

    def test_matches_brute_force_on_small_boards(self):
        for n in range(4, 8):
            check(n, expected=any_order([draw(p) for p in permutations(range(n)) if is_safe(p)]))

    def test_ten_queens_are_fast_enough(self):
        def is_complete(boards):
            found = {tuple(row.index("Q") for row in board) for board in boards}
            return len(found) == len(boards) == 724 and all(map(is_safe, found))

        check(10, expected=Valid("724 different valid placements", is_complete), seconds=3)
