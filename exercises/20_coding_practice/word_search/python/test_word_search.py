from practice import Problem, TestCase, cases

check = Problem(__file__, "exist").check


def grid(rows):
    return [list(row) for row in rows.split()]


def brute_force(board, word):
    # As complex numbers, adjacent cells have a distance of 1.
    cells = {complex(r, c): letter for r, row in enumerate(board) for c, letter in enumerate(row)}
    paths = [[]]
    for letter in word:
        options = [cell for cell in cells if cells[cell] == letter]
        paths = [
            p + [c] for p in paths for c in options if c not in p and (not p or abs(c - p[-1]) == 1)
        ]
    return bool(paths)


class Tests(TestCase):
    def test_single_cell(self):
        check([["a"]], "a", expected=True)
        check([["a"]], "A", expected=False)

    def test_follows_adjacent_cells(self):
        for word in ("stone", "nets"):
            check(grid("sto sen pxx"), word, expected=True)
        for word in ("stop", "tn", "so", "xt"):
            check(grid("sto sen pxx"), word, expected=False)

    def test_uses_each_cell_once(self):
        check(grid("sto sen pxx"), "tot", expected=False)
        check(grid("ab dc"), "abcda", expected=False)

    def test_matches_brute_force_on_random_boards(self):
        for rng, size in cases(500, 8):
            columns = rng.randint(1, 4)
            board = [rng.choices("aab", k=columns) for _ in range(rng.randint(1, 3))]
            word = "".join(rng.choices("aab", k=size))
            check(board, word, expected=brute_force(board, word))

    def test_long_word_is_fast_enough(self):
        board = grid("abcdef ghijkl mnopqr stuvwx yzABCD EFGHIJ")
        check(board, "JIHGFEyzABCDxwv", expected=True, seconds=1)
        check(board, "JIHGFEyzuvwxrqa", expected=False, seconds=1)
