from itertools import product
from random import Random

from practice import Problem, TestCase

check = Problem(__file__, "spiralOrder").check


def peel(matrix):
    return [*matrix[0], *peel(list(zip(*matrix[1:]))[::-1])] if matrix else []


class Tests(TestCase):
    def test_goes_clockwise(self):
        check([[1, 2], [3, 4]], expected=[1, 2, 4, 3])

    def test_single_row_or_column(self):
        check([[1]], expected=[1])
        check([[1, 2, 3]], expected=[1, 2, 3])
        check([[1], [2], [3]], expected=[1, 2, 3])

    def test_values_may_repeat(self):
        check(
            [[0, 0, -1], [100, -100, -1], [0, 100, 0]],
            expected=[0, 0, -1, -1, 0, 100, 0, 100, -100],
        )

    def test_matches_the_model_on_every_shape(self):
        rng = Random(1)
        for rows, columns in product(range(1, 11), repeat=2):
            matrix = [rng.choices(range(-100, 101), k=columns) for _ in range(rows)]
            check(matrix, expected=peel(matrix))
