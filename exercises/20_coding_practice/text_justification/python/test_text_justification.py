import textwrap

from practice import Problem, TestCase, cases

check = Problem(__file__, "fullJustify").check


def model(words, width):
    *lines, last = textwrap.wrap(" ".join(words), width)
    rows = [line.split() for line in lines]
    for row in rows:
        for i in range(width - len("".join(row))):
            row[i % max(1, len(row) - 1)] += " "
    return ["".join(row) for row in rows] + [last.ljust(width)]


class Tests(TestCase):
    def test_last_line_is_left_aligned(self):
        check(["to", "do"], 8, expected=["to do   "])

    def test_words_can_fill_a_line_exactly(self):
        check(["a"], 1, expected=["a"])
        check(["to", "do", "lists"], 5, expected=["to do", "lists"])

    def test_single_word_is_left_aligned(self):
        check(["one", "words"], 6, expected=["one   ", "words "])

    def test_leftmost_gaps_get_the_extra_spaces(self):
        check(["a", "b", "c", "d", "next"], 9, expected=["a  b  c d", "next     "])

    def test_longest_words_and_lines(self):
        words = ["x" * (i * 7 % 20 + 1) for i in range(300)]
        check(words, 100, expected=model(words, 100))
        check(["re-run", "on-call"], 10, expected=["re-run    ", "on-call   "])

    def test_matches_the_model_on_random_paragraphs(self):
        for rng, size in cases(300, 40):
            words = [rng.choice("abZ!") * rng.randint(1, 6) for _ in range(size)]
            width = rng.randint(6, 40)
            check(words, width, expected=model(words, width))
