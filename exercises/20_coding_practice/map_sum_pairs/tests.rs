use super::MapSum;
use counted::growth::{CONSTANT_PER_CALL, grows};
use counted::problem::{equal, expect, run};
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
    grows(CONSTANT_PER_CALL, 100, 12_800, "keys", |trial| {
        let keys = Vec::from_iter((0..trial.size).map(|i| format!("k{i:05}/")));
        let mut map = MapSum::new();
        trial.time(
            "each insert is followed by a sum of all the keys so far",
            || {
                for (total, key) in (1..).zip(&keys) {
                    map.insert(key, 1);
                    equal(map.sum("k"), total);
                }
                for key in keys.iter().step_by(2) {
                    map.insert(key, 1);
                    equal(map.sum("k"), keys.len() as i64);
                }
            },
        );
    });
}

#[test]
fn empty_prefix_does_not_visit_every_key() {
    grows(CONSTANT_PER_CALL, 256, 20_000, "keys", |trial| {
        let keys = Vec::from_iter((0..trial.size).map(|i| format!("{i:05}")));
        let mut map = MapSum::new();
        trial.time("insert every key", || {
            for key in &keys {
                map.insert(key, 1);
            }
        });
        trial.time(
            "as many sums for the empty prefix as there are keys",
            || {
                for _ in &keys {
                    equal(map.sum(""), keys.len() as i64);
                }
            },
        );
    });
}
