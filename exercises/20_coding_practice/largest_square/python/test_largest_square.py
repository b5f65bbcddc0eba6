from itertools import product

from practice import Problem, TestCase, cases, counted

check = Problem(__file__, "maximalSquare").check


def brute_force(matrix):
    return max(
        side * side
        for top, left, side in product(range(6), range(6), range(7))
        if sum(row[left : left + side].count("1") for row in matrix[top : top + side]) == side**2
    )


class Tests(TestCase):
    def test_single_tile(self):
        check([["0"]], expected=0)
        check([["1"]], expected=1)

    def test_returns_the_area(self):
        check([list("0111"), list("1111"), list("1101")], expected=4)

    def test_every_tile_must_be_free(self):
        check([list("01"), list("11")], expected=1)
        check([list("111"), list("101"), list("111")], expected=1)

    def test_matches_brute_force_on_random_matrices(self):
        for rng, rows in cases(120, 6):
            columns = rng.randint(1, 6)
            matrix = [rng.choices("01111", k=columns) for _ in range(rows)]
            check(matrix, expected=brute_force(matrix))

    def test_large_matrices_are_fast_enough(self):
        check([counted(["1"] * 80, limit=20 * 80)] * 80, expected=80**2, seconds=1)
        check([["1"] * 300] * 299 + [["1"] * 299 + ["0"]], expected=299**2, seconds=1.5)
        check(([["1"] * 300] * 9 + [["0"] * 300]) * 30, expected=81, seconds=1.5)
