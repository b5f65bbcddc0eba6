use counted::{Probe, at_most, expect};

use super::{both, index};
use std::collections::BTreeMap;

fn check(lines: &[&str], expected: &[(&str, &[usize])]) {
    let expected: BTreeMap<_, _> = expected
        .iter()
        .map(|(word, list)| (word.to_string(), list.to_vec()))
        .collect();
    expect!(index(lines), expected, "index({lines:?})");
}

#[test]
fn maps_each_word_to_its_lines() {
    check(
        &["pay failed", "pay ok", "failed"],
        &[("pay", &[1, 2]), ("failed", &[1, 3]), ("ok", &[2])],
    );
    check(&[], &[]);
    check(&["a", "a"], &[("a", &[1, 2])]);
    let mut lines = vec![""; 70_000];
    lines.push("a");
    expect!(
        index(&lines).remove("a"),
        Some(vec![70_001]),
        "the posting list for a, after 70,000 empty lines"
    );
}

#[test]
fn a_line_is_listed_once() {
    check(&["a b a", "a a"], &[("a", &[1, 2]), ("b", &[1])]);
}

#[test]
fn does_not_normalize_words() {
    check(
        &[" a  A ", "", "a, é"],
        &[("a", &[1]), ("A", &[1]), ("a,", &[3]), ("é", &[3])],
    );
    check(
        &["\ta\tb c\u{a0}d\r"],
        &[("\ta\tb", &[1]), ("c\u{a0}d\r", &[1])],
    );
}

#[test]
fn both_finds_all_common_numbers() {
    let list = |bits: u32| -> Vec<_> {
        (0..5)
            .filter(|i| (bits >> i) & 1 == 1)
            .map(Probe::new)
            .collect()
    };
    for x in 0..32 {
        for y in 0..32 {
            let (a, b) = (list(x), list(y));
            expect!(
                at_most(1000, || both(&a, &b)),
                list(x & y),
                "both({a:?}, {b:?})"
            );
        }
    }
}

#[test]
fn intersects_long_lists_in_one_pass() {
    let [a, b] = [2, 3].map(|step| {
        (0..10_000)
            .map(|i| Probe::new(i * step))
            .collect::<Vec<_>>()
    });
    for (a, b) in [(&a, &b), (&b, &a)] {
        expect!(
            at_most(60_000, || both(a, b)).len(),
            3334,
            "common values of 10,000 multiples of 2 and of 3"
        );
    }
    let odd: Vec<_> = (0..10_000).map(|i| Probe::new(2 * i + 1)).collect();
    expect!(
        at_most(60_000, || both(&a, &odd)).len(),
        0,
        "common values of 10,000 even and 10,000 odd numbers"
    );
}
