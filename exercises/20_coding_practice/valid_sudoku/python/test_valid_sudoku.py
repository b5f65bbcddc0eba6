from itertools import combinations, product

from practice import Argument, Problem, TestCase, cases

check = Problem(__file__, "isValidSudoku").check
CELLS = list(product(range(9), repeat=2))


def board(digits):
    rows = ["".join(digits.get((r, c), ".") for c in range(9)) for r in range(9)]
    return Argument(rows, lambda rows: [list(row) for row in rows])


def conflict(a, b):
    return a[0] == b[0] or a[1] == b[1] or (a[0] // 3, a[1] // 3) == (b[0] // 3, b[1] // 3)


class Tests(TestCase):
    def test_empty_and_solved_boards_are_valid(self):
        check(board({}), expected=True)
        check(board({(r, c): str((r * 3 + r // 3 + c) % 9 + 1) for r, c in CELLS}), expected=True)

    def test_rejects_a_repeat_in_a_row_or_column(self):
        for i in range(9):
            check(board({(i, 0): "9", (i, 8): "9"}), expected=False)
            check(board({(0, i): "1", (8, i): "1"}), expected=False)

    def test_rejects_a_repeat_in_a_box(self):
        for r, c in product((0, 3, 6), repeat=2):
            check(board({(r, c): "5", (r + 2, c + 2): "5"}), expected=False)

    def test_unsolvable_board_can_be_valid(self):
        check(board({(0, c): str(c + 1) for c in range(8)} | {(5, 8): "9"}), expected=True)

    def test_matches_brute_force_on_random_boards(self):
        for rng, size in cases(400, 9, min_size=2):
            choices = rng.sample("123456789", 2)
            digits = {cell: rng.choice(choices) for cell in rng.sample(CELLS, size)}
            pairs = [(a, b) for a, b in combinations(digits, 2) if digits[a] == digits[b]]
            check(board(digits), expected=not any(conflict(a, b) for a, b in pairs))
