from practice import Problem, TestCase, cases

check = Problem(__file__, "isHappy").check


def simulate(n):
    for _ in range(30):  # Every happy number in range reaches 1 much sooner.
        n = sum(int(digit) ** 2 for digit in str(n))
    return n == 1


class Tests(TestCase):
    def test_happy_numbers(self):
        for n in (1, 7, 10, 78_999, 1_111_111):
            check(n, expected=True)

    def test_unhappy_numbers(self):
        for n in (4, 2, 2**31 - 1):
            check(n, expected=False)

    def test_small_numbers(self):
        for n in range(1, 301):
            check(n, expected=simulate(n))

    def test_random_large_numbers(self):
        for rng, digits in cases(100, 9, min_size=4):
            n = rng.randint(1, 2 * 10**digits)
            check(n, expected=simulate(n))
