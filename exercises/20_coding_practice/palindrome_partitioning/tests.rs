use super::partitions;
use counted::problem::{equal, expect, large};
use seeded::cases;

/// Tries every set of split points.
fn brute_force(text: &str) -> Vec<Vec<&str>> {
    let cuts: Vec<usize> = text.char_indices().skip(1).map(|(i, _)| i).collect();
    let mut all = Vec::new();
    for mask in 0..1 << cuts.len() {
        let mut bounds = vec![0];
        bounds.extend(
            (0..cuts.len())
                .filter(|i| mask >> i & 1 == 1)
                .map(|i| cuts[i]),
        );
        bounds.push(text.len());
        bounds.dedup();
        let parts: Vec<&str> = bounds.windows(2).map(|w| &text[w[0]..w[1]]).collect();
        if parts.iter().all(|p| p.chars().eq(p.chars().rev())) {
            all.push(parts);
        }
    }
    all.sort();
    all
}

fn check(text: &str) {
    expect(
        format_args!("partitions({text:?})"),
        brute_force(text),
        || sorted(partitions(text)),
    );
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("partitions(\"noon\")"),
        vec![vec!["n", "o", "o", "n"], vec!["n", "oo", "n"], vec!["noon"]],
        || sorted(partitions("noon")),
    );
}

#[test]
fn handles_zero_and_one_character() {
    check("");
    check("x");
}

#[test]
fn every_substring_is_a_palindrome() {
    check("ab");
    check("abca");
}

#[test]
fn lists_every_partition() {
    check("aaa");
    check("noon");
}

#[test]
fn splits_by_char() {
    check("é");
    check("été");
}

#[test]
fn compares_characters_exactly() {
    check("Aa");
    check("a, a");
    check("aš");
}

#[test]
fn random_strings_match_brute_force() {
    cases(100, |rng| {
        check(
            &(0..rng.size() / 11)
                .map(|_| *rng.pick(&['a', 'b', 'é']))
                .collect::<String>(),
        )
    });
}

#[test]
fn handles_long_strings() {
    large("15 equal letters, then 32 distinct letters", || {
        equal(partitions(&"a".repeat(15)).len(), 16_384);
        equal(partitions("abcdefghijklmnopqrstuvwxyzABCDEF").len(), 1);
    });
}

#[test]
fn handles_a_long_string_with_one_partition() {
    large("abc repeated 50 times", || {
        equal(
            partitions(&"abc".repeat(50)),
            vec![["a", "b", "c"].repeat(50)],
        );
    });
}

fn sorted<T: Ord>(mut all: Vec<T>) -> Vec<T> {
    all.sort();
    all
}
