from math import isqrt

from practice import Problem, TestCase

check = Problem(__file__, "mySqrt").check
check_batch = Problem(__file__, "mySqrt", call=map).check


class Tests(TestCase):
    def test_rounds_down(self):
        check(15, expected=3)
        check(17, expected=4)

    def test_small_numbers(self):
        for x in range(300):
            check(x, expected=isqrt(x))

    def test_large_squares_and_their_neighbors(self):
        for root in (1_000, 4_097, 32_768, 46_339, 46_340):
            for x in (root * root - 1, root * root, root * root + 1):
                check(x, expected=isqrt(x))

    def test_large_numbers_are_fast_enough(self):
        batch = [2**31 - 1 - 300_007 * i for i in range(3_000)]
        check_batch(batch, expected=[isqrt(x) for x in batch], seconds=1)
