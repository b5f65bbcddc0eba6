use super::edits;
use counted::Budget;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::cases;

#[test]
fn solves_the_example() {
    expect(format_args!("edits from \"cache\" to \"catch\""), 2, || {
        edits("cache", "catch", &|x, y| x == y)
    });
}

#[test]
fn each_kind_of_edit_costs_one() {
    check("cat", "cart");
    check("cart", "cat");
    check("cat", "cut");
    check("cache", "catch");
}

#[test]
fn distance_from_empty_string_is_other_length() {
    check("", "abc");
    check("abc", "");
}

#[test]
fn a_swap_takes_two_edits() {
    check("ab", "ba");
}

#[test]
fn edits_chars_not_bytes() {
    check("café", "cafe");
    check("", "é");
    check("a", "š");
    check("🦀", "");
    check(" a", "a\n");
    check("\u{10061}", "a");
    check("\0", "");
    check("e\u{301}", "e");
}

#[test]
fn uses_caller_supplied_equality() {
    check("Cat", "caT");
    expect(
        format_args!("edits from Cat to caT, ignoring case"),
        0,
        || edits("Cat", "caT", &|x, y| x.eq_ignore_ascii_case(&y)),
    );
    expect(
        format_args!("edits from a1b to c2d, with all digits equal"),
        2,
        || {
            edits("a1b", "c2d", &|x, y| {
                x == y || (x.is_numeric() && y.is_numeric())
            })
        },
    );
    for (a, b, expected) in [("é", "e", 0), ("e", "xéx", 2), ("xéx", "e", 2)] {
        let plain = |c| if c == 'é' { 'e' } else { c };
        expect(
            format_args!("edits from {a} to {b}, ignoring accents"),
            expected,
            || edits(a, b, &|x, y| plain(x) == plain(y)),
        );
    }
}

#[test]
fn short_strings_match_brute_force() {
    let all: Vec<String> = lists(4, &['a', 'é'])
        .iter()
        .map(String::from_iter)
        .collect();
    for a in &all {
        for b in &all {
            check(a, b);
        }
    }
    cases(200, |rng| {
        let mut text = || {
            (0..rng.below(8))
                .map(|_| *rng.pick(&['a', 'b', 'c']))
                .collect::<String>()
        };
        check(&text(), &text());
    });
}

#[test]
fn solves_each_subproblem_once() {
    large("90 a's and 210 b's to 210 b's and 90 c's", u64::MAX, || {
        let a = "a".repeat(90) + &"b".repeat(210);
        let b = "b".repeat(210) + &"c".repeat(90);
        let budget = Budget::new(180_000, "calls to same");
        let same = |x, y| {
            budget.spend();
            x == y
        };
        equal(edits(&a, &b, &same), 180);
    });
}

#[test]
fn handles_very_different_lengths() {
    for (n, m) in [(10, 600), (600, 10)] {
        large(&format!("{n} a's to {m} b's"), u64::MAX, move || {
            let budget = Budget::new(12_000, "calls to same");
            let same = |x, y| {
                budget.spend();
                x == y
            };
            equal(edits(&"a".repeat(n), &"b".repeat(m), &same), 600);
        });
    }
    for (n, m) in [(1, 70_000), (70_000, 1)] {
        large(&format!("{n} a's to {m} b's"), u64::MAX, move || {
            equal(
                edits(&"a".repeat(n), &"b".repeat(m), &|x, y| x == y),
                70_000,
            );
        });
    }
}

/// Returns all lists of up to `most` of these values, shortest first.
fn lists<T: Copy>(most: u32, values: &[T]) -> Vec<Vec<T>> {
    let base = values.len();
    let mut all = Vec::new();
    for len in 0..=most {
        for code in 0..base.pow(len) {
            all.push(
                (0..len)
                    .map(|i| values[code / base.pow(i) % base])
                    .collect(),
            );
        }
    }
    all
}

fn all_edits(a: &[char], b: &[char]) -> usize {
    match (a, b) {
        ([x, p @ ..], [y, q @ ..]) if x == y => all_edits(p, q),
        ([_, p @ ..], [_, q @ ..]) => 1 + all_edits(p, q).min(all_edits(a, q)).min(all_edits(p, b)),
        _ => a.len() + b.len(),
    }
}

fn check(a: &str, b: &str) {
    expect(
        format_args!("edits from {a:?} to {b:?}"),
        all_edits(&Vec::from_iter(a.chars()), &Vec::from_iter(b.chars())),
        || edits(a, b, &|x, y| x == y),
    );
}
