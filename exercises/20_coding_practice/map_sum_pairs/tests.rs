use super::MapSum;
use counted::problem::{equal, expect, large, run};
use seeded::cases;
use std::collections::BTreeMap;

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

/// Checks the prefixes after each insertion.
fn check(inserts: &[(&str, i64)], prefixes: &[&str]) {
    let (mut map, mut model) = (MapSum::new(), BTreeMap::new());
    for (i, &(key, value)) in inserts.iter().enumerate() {
        let done = &inserts[..=i];
        run(format_args!("inserting {done:?}"), || {
            map.insert(key, value)
        });
        model.insert(key, value);
        for prefix in prefixes {
            let expected: i64 = model
                .iter()
                .filter(|(k, _)| k.starts_with(prefix))
                .map(|(_, v)| v)
                .sum();
            expect(
                format_args!("sum({prefix:?}) after inserting {done:?}"),
                expected,
                || map.sum(prefix),
            );
        }
    }
}

#[test]
fn unknown_prefix_sums_to_zero() {
    expect(format_args!("sum(\"\") of an empty map"), 0, || {
        MapSum::new().sum("")
    });
    check(&[("log", 5)], &["og", "logs"]);
}

#[test]
fn sums_all_keys_with_the_prefix() {
    check(
        &[("log", 5), ("low", 1 << 40), ("map", 9)],
        &["lo", "m", ""],
    );
}

#[test]
fn counts_a_key_that_equals_the_prefix() {
    check(&[("log", 5), ("logo", 2), ("", 4)], &["log", ""]);
}

#[test]
fn replaces_an_existing_value() {
    check(&[("log", 5), ("log", 1), ("log", -3), ("log", 0)], &["lo"]);
    check(&[("log", 5), ("logo", 2), ("log", 1)], &["log"]);
}

#[test]
fn distinguishes_non_ascii_characters() {
    check(&[("éa", 1), ("èa", 2), ("ǩa", 4)], &["é", "è", "ǩ"]);
}

#[test]
fn is_case_sensitive() {
    check(&[("log", 1), ("Log", 2)], &["l", "L"]);
}

#[test]
fn random_calls_match_a_list() {
    let words = strings(3, "abé");
    cases(60, |rng| {
        let inserts = rng.vec(rng.size() / 3 + 1, |rng| {
            (rng.pick(&words).as_str(), rng.range(-9..=9))
        });
        check(&inserts, &rng.vec(8, |rng| rng.pick(&words).as_str()));
    });
}

#[test]
fn does_not_visit_the_matching_keys() {
    large("20,000 keys with the prefix k, and 30,000 queries", || {
        let mut map = MapSum::new();
        for i in 0..30_000 {
            map.insert(&format!("k{}/", i % 20_000), 1);
            equal(map.sum("k"), (i + 1).min(20_000));
        }
    });
}

#[test]
fn empty_prefix_does_not_visit_every_key() {
    large(
        "20,000 keys, and 30,000 queries for the empty prefix",
        || {
            let mut map = MapSum::new();
            for i in 0..20_000 {
                map.insert(&i.to_string(), 1);
            }
            for _ in 0..30_000 {
                equal(map.sum(""), 20_000);
            }
        },
    );
}
