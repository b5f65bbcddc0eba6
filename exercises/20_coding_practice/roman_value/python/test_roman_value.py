from practice import Problem, TestCase

parser, formatter = Problem(__file__, "romanToInt"), Problem(__file__, "intToRoman")

ONES = ["", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"]
TENS = ["", "X", "XX", "XXX", "XL", "L", "LX", "LXX", "LXXX", "XC"]
HUNDREDS = ["", "C", "CC", "CCC", "CD", "D", "DC", "DCC", "DCCC", "CM"]


def check_parse(s, expected):
    solution = parser.find("Solution")
    if hasattr(solution, "romanToInt") or not hasattr(solution, "intToRoman"):
        parser.check(s, expected=expected)


def check_format(num, expected):
    if hasattr(formatter.find("Solution"), "intToRoman"):
        formatter.check(num, expected=expected)


def numeral(n):
    return "M" * (n // 1000) + HUNDREDS[n // 100 % 10] + TENS[n // 10 % 10] + ONES[n % 10]


class Tests(TestCase):
    def test_parses_examples(self):
        check_parse("LXII", expected=62)
        check_parse("MCMXCIV", expected=1994)

    def test_parses_every_numeral(self):
        for n in range(1, 4000):
            check_parse(numeral(n), expected=n)

    def test_formats_examples(self):
        check_format(62, expected="LXII")
        check_format(1994, expected="MCMXCIV")

    def test_formats_every_number(self):
        for n in range(1, 4000):
            check_format(n, expected=numeral(n))
