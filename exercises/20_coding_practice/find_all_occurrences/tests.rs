use super::find_all;
use counted::Probe;
use counted::problem::{expect, large, same_items, within};
use seeded::cases;

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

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

fn check(text: &str, pattern: &str) {
    let expected = (0..=text.len())
        .filter(|&i| text[i..].starts_with(pattern))
        .collect();
    expect(
        format_args!("find_all({text:?}, {pattern:?})"),
        expected,
        || {
            find_all(
                &Vec::from_iter(text.chars()),
                &Vec::from_iter(pattern.chars()),
            )
        },
    );
}

#[test]
fn finds_every_occurrence() {
    check("abxab", "ab");
    check("abc", "abc");
}

#[test]
fn returns_nothing_without_a_match() {
    check("abc", "ca");
    check("ab", "abc");
    check("", "a");
}

#[test]
fn empty_pattern_occurs_everywhere() {
    check("", "");
    check("ab", "");
}

#[test]
fn occurrences_may_overlap() {
    check("bananana", "anan");
}

#[test]
fn finds_match_that_starts_inside_a_partial_match() {
    check("aaab", "aab");
    check("aabaaabaaab", "aabaaab");
}

#[test]
fn short_texts_match_brute_force() {
    let patterns = strings(4, "ab");
    for text in strings(7, "ab") {
        for pattern in &patterns {
            check(&text, pattern);
        }
    }
    cases(500, |rng| {
        let pattern: String = (0..8).map(|_| *rng.pick(&['a', 'a', 'b'])).collect();
        let text: String = (0..5).map(|_| &pattern[..rng.range(1..=8)]).collect();
        check(&text, &pattern);
    });
}

#[test]
fn makes_a_linear_number_of_comparisons() {
    for b in [9_999, 5_000, 0] {
        large(
            &format!("20,000 a's; the pattern has length 10,000, with a b at index {b}"),
            move || {
                let text = probes(vec!['a'; 20_000]);
                let pattern = probes((0..10_000).map(|i| if i == b { 'b' } else { 'a' }));
                same_items(&within(120_000, || find_all(&text, &pattern)), &[]);
            },
        );
    }
    large("20,000 a's; the pattern is 10,000 a's", || {
        let text = probes(vec!['a'; 20_000]);
        same_items(
            &within(120_000, || find_all(&text, &text[..10_000])),
            &Vec::from_iter(0..=10_000),
        );
    });
}
