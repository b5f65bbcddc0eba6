use super::find_words;
use counted::problem::{expect, large, same_items};
use seeded::cases;

/// Returns all strings of up to `max_len` of these characters, shortest first.
fn strings(max_len: u32, alphabet: &str) -> Vec<String> {
    let letters: Vec<char> = alphabet.chars().collect();
    let base = letters.len();
    let mut all = Vec::new();
    for len in 0..=max_len {
        for code in 0..base.pow(len) {
            all.push(
                (0..len)
                    .map(|i| letters[code / base.pow(i) % base])
                    .collect(),
            );
        }
    }
    all
}

/// Extends all matching paths by one letter at a time.
fn on_board(board: &[Vec<char>], word: &str) -> bool {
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

/// Sorts a result, because any order is accepted.
fn sorted<T: Ord>(mut items: Vec<T>) -> Vec<T> {
    items.sort_unstable();
    items
}

fn check(rows: &[&str], words: &[&str]) {
    let board: Vec<Vec<char>> = rows.iter().map(|row| row.chars().collect()).collect();
    let mut expected: Vec<&str> = words
        .iter()
        .copied()
        .filter(|w| on_board(&board, w))
        .collect();
    expected.sort();
    expected.dedup();
    expect(
        format_args!("find_words({rows:?}, {words:?})"),
        expected,
        || sorted(find_words(&board, words)),
    );
}

#[test]
fn solves_the_example() {
    let board = [vec!['t', 'e', 'x'], vec!['o', 'a', 'm']];
    let words = ["tea", "team", "mat", "meet"];
    expect(
        format_args!("find_words({board:?}, {words:?})"),
        vec!["tea", "team"],
        || sorted(find_words(&board, &words)),
    );
}

#[test]
fn handles_empty_board_and_no_words() {
    check(&[], &["a"]);
    check(&[""], &["a"]);
    check(&["a"], &[]);
}

#[test]
fn follows_adjacent_cells() {
    check(&["tex", "oam"], &["tea", "mat", "axe", "om"]);
}

#[test]
fn does_not_reuse_a_cell_within_a_word() {
    check(&["to"], &["tot"]);
    check(&["aa", "aa"], &["aaaaa"]);
}

#[test]
fn words_may_share_cells() {
    check(&["ten"], &["ten", "net"]);
}

#[test]
fn finds_a_word_and_its_prefix() {
    check(&["tex", "oam"], &["team", "tea"]);
    check(&["tex", "oam"], &["tea", "team", "mat", "meet"]);
    check(&["abxcba"], &["ab", "abc"]);
}

#[test]
fn reports_each_word_once() {
    check(&["aba"], &["ab", "ab", "abz"]);
}

#[test]
fn random_boards_match_brute_force() {
    let all = strings(5, "ab");
    cases(150, |rng| {
        let (height, width) = (rng.range(1..=3), rng.range(1..=3));
        let rows: Vec<String> = rng.vec(height, |rng| {
            (0..width).map(|_| *rng.pick(&['a', 'b'])).collect()
        });
        let words = rng.vec(rng.size() / 12, |rng| rng.pick(&all[1..]).as_str());
        check(&rows.iter().map(String::as_str).collect::<Vec<_>>(), &words);
    });
}

#[test]
fn shares_work_between_words() {
    large(
        "a 12 by 12 board, mostly of a's, and 5,000 words that start with aaaaaa",
        || {
            let mut board = vec![vec!['a'; 12]; 12];
            board[11] = "bzczdzezfzgz".chars().collect();
            let mut words = strings(5, "bcdefg").split_off(7);
            words.truncate(4_998);
            words.extend(["z".to_string(), String::new()]);
            let words: Vec<String> = words
                .iter()
                .map(|ending| format!("aaaaaa{ending}"))
                .collect();
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            same_items(&sorted(find_words(&board, &words)), &["aaaaaa", "aaaaaaz"]);
        },
    );
}

#[test]
fn shares_work_when_words_differ_in_the_middle() {
    large(
        "a 12 by 12 board, mostly of a's, and 5,000 words that start and end with aaaaaa",
        || {
            let mut board = vec![vec!['a'; 12]; 12];
            board[11] = "bzczdzezfzgz".chars().collect();
            let mut middles = strings(5, "bcdefg").split_off(7);
            middles.truncate(4_999);
            middles.push("bz".to_string());
            let words: Vec<String> = middles
                .iter()
                .map(|middle| format!("aaaaaa{middle}aaaaaa"))
                .collect();
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            same_items(&sorted(find_words(&board, &words)), &["aaaaaabzaaaaaa"]);
        },
    );
}
