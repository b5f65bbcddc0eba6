use super::word_exists;
use counted::problem::{equal, expect, large};
use seeded::cases;

fn grid(rows: &[&str]) -> Vec<Vec<char>> {
    rows.iter().map(|row| row.chars().collect()).collect()
}

fn check(board: &[Vec<char>], word: &str, expected: bool) {
    expect(
        format_args!("word_exists({board:?}, {word:?})"),
        expected,
        || word_exists(board, word),
    );
}

/// Extends all matching paths by one letter at a time.
fn brute_force(board: &[Vec<char>], word: &str) -> bool {
    let mut paths: Vec<Vec<(usize, usize)>> = vec![vec![]];
    for letter in word.chars() {
        for path in std::mem::take(&mut paths) {
            for (r, row) in board.iter().enumerate() {
                for (c, &cell) in row.iter().enumerate() {
                    let adjacent = path
                        .last()
                        .is_none_or(|&(y, x)| y.abs_diff(r) + x.abs_diff(c) == 1);
                    if cell == letter && adjacent && !path.contains(&(r, c)) {
                        paths.push([&path[..], &[(r, c)]].concat());
                    }
                }
            }
        }
    }
    !paths.is_empty()
}

#[test]
fn solves_the_example() {
    let board = grid(&["sto", "sen", "pto"]);
    check(&board, "stone", true);
    check(&board, "stop", false);
}

#[test]
fn handles_empty_board_and_empty_word() {
    check(&[], "", true);
    check(&[], "a", false);
    check(&grid(&[""]), "a", false);
    check(&grid(&["a"]), "", true);
}

#[test]
fn follows_adjacent_cells() {
    check(&grid(&["é"]), "é", true);
    for (word, expected) in [
        ("stone", true),
        ("nets", true),
        ("stop", false),
        ("tot", false),
        ("se", true),
        ("tn", false),
        ("os", false),
    ] {
        check(&grid(&["sto", "sen", "pto"]), word, expected);
    }
}

#[test]
fn does_not_reuse_a_cell() {
    check(&grid(&["to"]), "tot", false);
    check(&grid(&["aa", "aa"]), "aaaaa", false);
}

#[test]
fn tries_every_starting_cell() {
    check(&grid(&["axab"]), "ab", true);
}

#[test]
fn frees_cells_after_a_dead_end() {
    check(&grid(&["aaab"]), "aab", true);
    check(&grid(&["baa"]), "aab", true);
}

#[test]
fn random_boards_match_brute_force() {
    cases(400, |rng| {
        let (rows, columns) = (rng.range(1..=3), rng.range(1..=3));
        let board = rng.vec(rows, |rng| rng.vec(columns, |rng| *rng.pick(&['a', 'b'])));
        let word: String = (0..rng.size() / 12)
            .map(|_| *rng.pick(&['a', 'b']))
            .collect();
        check(&board, &word, brute_force(&board, &word));
    });
}

#[test]
fn handles_many_dead_ends() {
    large(
        "a 6 by 6 board, mostly of a's, and the word aaaaaaab",
        || {
            let mut board = vec![vec!['a'; 6]; 6];
            (board[0][0], board[0][1], board[1][0]) = ('b', 'c', 'c');
            equal(word_exists(&board, "aaaaaaab"), false);
        },
    );
}

#[test]
fn handles_boards_with_many_cells() {
    large(
        "a word that winds through 12 by 12 different letters",
        || {
            let letters: Vec<char> = ('Ā'..).take(144).collect();
            let mut board: Vec<Vec<char>> = letters.chunks(12).map(<[char]>::to_vec).collect();
            for row in board.iter_mut().step_by(2) {
                row.reverse();
            }
            equal(word_exists(&board, &String::from_iter(letters)), true);
        },
    );
}
