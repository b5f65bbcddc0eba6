use super::is_valid_sudoku;

use counted::problem::expect;
use seeded::cases;

/// A filled cell: row, column and value.
type Cell = (usize, usize, u8);

fn board(cells: &[Cell]) -> [[u8; 9]; 9] {
    let mut board = [[0; 9]; 9];
    for &(r, c, value) in cells {
        board[r][c] = value;
    }
    board
}

fn solved() -> Vec<Cell> {
    (0..81)
        .map(|i| (i / 9, i % 9, ((i / 9 * 3 + i / 27 + i) % 9 + 1) as u8))
        .collect()
}

fn check(cells: &[Cell]) {
    let conflict = |a: &Cell, b: &Cell| {
        a.2 == b.2 && (a.0 == b.0 || a.1 == b.1 || (a.0 / 3, a.1 / 3) == (b.0 / 3, b.1 / 3))
    };
    let expected = cells
        .iter()
        .enumerate()
        .all(|(i, a)| a.2 <= 9 && !cells[..i].iter().any(|b| conflict(a, b)));
    expect(
        format_args!("a board with these (row, column, value) cells: {cells:?}"),
        expected,
        || is_valid_sudoku(&board(cells)),
    );
}

#[test]
fn solves_the_example() {
    let mut board = [[0; 9]; 9];
    board[0] = [0, 7, 0, 4, 0, 0, 0, 0, 0];
    board[1] = [0, 0, 0, 0, 0, 0, 7, 0, 0];
    board[2] = [2, 0, 0, 0, 0, 4, 0, 0, 0];
    expect(
        format_args!("a board with the top rows {:?}", &board[..3]),
        false,
        || is_valid_sudoku(&board),
    );
}

#[test]
fn empty_board_is_valid() {
    check(&[]);
}

#[test]
fn solved_board_is_valid() {
    check(&solved());
}

#[test]
fn rejects_duplicate_in_row_column_or_box() {
    for digit in 1..=9 {
        check(&[(2, 0, digit), (2, 8, digit)]);
        check(&[(0, 5, digit), (8, 5, digit)]);
        check(&[(0, 3, digit), (2, 5, digit)]);
    }
}

#[test]
fn rejects_values_above_nine() {
    for value in [10, 16, 17, 255] {
        check(&[(8, 8, value)]);
    }
}

#[test]
fn rejects_values_above_nine_in_every_cell() {
    for i in 0..81 {
        for value in [10, b'5', 128] {
            check(&[(i / 9, i % 9, value)]);
        }
    }
}

#[test]
fn unsolvable_board_can_be_valid() {
    // The last cell of the top row needs a 9, but its column already has one.
    let mut cells: Vec<Cell> = (1..=8)
        .map(|digit| (0, usize::from(digit) - 1, digit))
        .collect();
    cells.push((5, 8, 9));
    check(&cells);
}

#[test]
fn checks_every_pair_of_cells() {
    for a in 0..81 {
        for b in 0..a {
            check(&[(b / 9, b % 9, 5), (a / 9, a % 9, 5)]);
        }
    }
}

#[test]
fn random_boards_match_brute_force() {
    cases(500, |rng| {
        let mut cells = solved();
        rng.shuffle(&mut cells);
        cells.truncate(2 + rng.size() / 3);
        cells[0].2 = rng.range(1..=9);
        cells.sort_unstable();
        check(&cells);
    });
}
