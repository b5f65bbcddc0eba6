from practice import Problem, TestCase, cases

check = Problem(__file__, "reverseBits").check


class Tests(TestCase):
    def test_leading_zeros_become_trailing_zeros(self):
        check(6, expected=1_610_612_736)

    def test_all_zeros_and_all_ones(self):
        check(0, expected=0)
        check(2**32 - 1, expected=2**32 - 1)

    def test_each_bit_moves_to_the_opposite_position(self):
        for bit in range(32):
            check(1 << bit, expected=1 << (31 - bit))

    def test_matches_a_reversed_string_on_random_numbers(self):
        for rng, bits in cases(200, 32):
            n = rng.randrange(2**bits)
            check(n, expected=int(f"{n:032b}"[::-1], 2))
