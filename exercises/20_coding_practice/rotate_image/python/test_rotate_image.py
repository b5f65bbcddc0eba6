import tracemalloc

from practice import OverBudget, Problem, TestCase, cases


def with_memory_limit(method, matrix):
    tracemalloc.start()
    try:
        matrix[:] = [row[:] for row in matrix]  # Trace the rows, so that freeing one counts too.
        before = tracemalloc.get_traced_memory()[0]
        method(matrix)
        if tracemalloc.get_traced_memory()[1] - before > 20 * 1024:
            raise OverBudget("used more than 20 KiB of extra memory")
    finally:
        tracemalloc.stop()


check = Problem(__file__, "rotate", in_place=True).check
check_memory = Problem(__file__, "rotate", in_place=True, call=with_memory_limit).check


def rotated(matrix):
    return [list(column) for column in zip(*reversed(matrix))]


class Tests(TestCase):
    def test_single_pixel(self):
        check([[5]], expected=[[5]])

    def test_rotates_clockwise(self):
        check([[1, 2], [3, 4]], expected=[[3, 1], [4, 2]])
        check([[1, 2, 3], [4, 5, 6], [7, 8, 9]], expected=[[7, 4, 1], [8, 5, 2], [9, 6, 3]])

    def test_matches_a_rotated_copy_on_random_matrices(self):
        for rng, size in cases(40, 20):
            matrix = [rng.choices(range(-1000, 1001), k=size) for _ in range(size)]
            check(matrix, expected=rotated(matrix))

    def test_does_not_build_a_second_matrix(self):
        matrix = [list(range(r, r + 200, 2)) for r in range(100)]
        check_memory(matrix, expected=rotated(matrix), seconds=1)
