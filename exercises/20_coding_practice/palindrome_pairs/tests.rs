use super::palindrome_pairs;
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, same_items};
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

/// Sorts a result, because any order is accepted.
fn sorted<T: Ord>(mut items: Vec<T>) -> Vec<T> {
    items.sort_unstable();
    items
}

fn check(words: &[&str]) {
    let mut expected = Vec::new();
    for (i, a) in words.iter().enumerate() {
        for (j, b) in words.iter().enumerate() {
            let joined = format!("{a}{b}");
            if i != j && joined.bytes().eq(joined.bytes().rev()) {
                expected.push((i, j));
            }
        }
    }
    expect(
        format_args!("palindrome_pairs({words:?})"),
        expected,
        || sorted(palindrome_pairs(words)),
    );
}

#[test]
fn solves_the_example() {
    let words = ["top", "pot", "race", "car", "spot"];
    expect(
        format_args!("palindrome_pairs({words:?})"),
        vec![(0, 1), (0, 4), (1, 0), (2, 3)],
        || sorted(palindrome_pairs(&words)),
    );
}

#[test]
fn handles_lists_without_pairs() {
    check(&[]);
    check(&["ab", "cd"]);
}

#[test]
fn pairs_reversed_words_once_in_each_order() {
    check(&["top", "pot"]);
}

#[test]
fn first_word_may_be_longer() {
    check(&["race", "car"]);
}

#[test]
fn second_word_may_be_longer() {
    check(&["top", "spot"]);
}

#[test]
fn does_not_pair_a_word_with_itself() {
    check(&["level"]);
    check(&[""]);
}

#[test]
fn pairs_the_empty_word_with_palindromes() {
    check(&["noon", "", "no"]);
}

#[test]
fn is_case_sensitive() {
    check(&["Top", "pot", "poT"]);
}

#[test]
fn every_ascii_character_counts() {
    check(&["a b", "a", " a", "~!", "!~", "#", "$#", "\0a"]);
}

#[test]
fn random_lists_match_all_pairs() {
    let all = strings(4, "ab");
    cases(200, |rng| {
        let mut words: Vec<&str> = all.iter().map(String::as_str).collect();
        rng.shuffle(&mut words);
        check(&words[..rng.size() / 10]);
    });
}

#[test]
fn does_not_try_all_pairs() {
    grows(LINEAR, 256, 15_000, "words", |trial| {
        let last = trial.size - 1;
        let partner = trial.size / 12;
        let mut words: Vec<String> = (0..last).map(|i| format!("ax{i:06}ya")).collect();
        words.push(words[partner].chars().rev().collect());
        let words: Vec<&str> = words.iter().map(String::as_str).collect();

        let input = "words of 10 characters that start and end with a";
        let pairs = trial.time(input, || palindrome_pairs(&words));
        same_items(&sorted(pairs), &[(partner, last), (last, partner)]);
    });
}
