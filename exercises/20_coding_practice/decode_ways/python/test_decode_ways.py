from practice import Problem, TestCase, cases

check = Problem(__file__, "numDecodings").check
CODES = [str(number) for number in range(1, 27)]


def brute_force(s):
    return sum(brute_force(s[len(code) :]) for code in CODES if s.startswith(code)) if s else 1


class Tests(TestCase):
    def test_counts_the_decodings(self):
        check("7", expected=1)
        check("226", expected=3)

    def test_zero_must_follow_one_or_two(self):
        check("2010", expected=1)
        for s in ("0", "06", "30", "100"):
            check(s, expected=0)

    def test_letters_end_at_26(self):
        for s in map(str, range(10, 100)):
            check(s, expected=brute_force(s))

    def test_matches_brute_force_on_random_messages(self):
        for rng, size in cases(300, 10):
            s = "".join(rng.choices("0111222367", k=size))
            check(s, expected=brute_force(s))

    def test_long_message_is_fast_enough(self):
        check("7" * 55 + "1" * 45, expected=1_836_311_903, seconds=1)
        check("1" * 49 + "00" + "1" * 49, expected=0, seconds=1)
