use super::longest_shared;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use counted::{Probe, at_most};
use seeded::cases;

#[test]
fn solves_the_example() {
    expect(
        format_args!("longest_shared of \"stone\" and \"longest\""),
        3,
        || longest_shared(b"stone", b"longest"),
    );
}

#[test]
fn can_skip_elements() {
    check("abc", "ac");
    check("stone", "longest");
}

#[test]
fn respects_order() {
    check("abc", "cba");
}

#[test]
fn matches_each_element_at_most_once() {
    check("a", "aa");
    check("aa", "a");
}

#[test]
fn short_lists_match_brute_force() {
    let all: Vec<String> = lists(4, &['a', 'b'])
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
            (0..rng.below(10))
                .map(|_| *rng.pick(&['a', 'b', 'c', 'd']))
                .collect::<String>()
        };
        check(&text(), &text());
    });
}

#[test]
fn solves_each_subproblem_once() {
    large(
        "40 a's and 260 b's versus 260 b's and 40 c's",
        180_000,
        || {
            let a = probes([vec![b'a'; 40], vec![b'b'; 260]].concat());
            let b = probes([vec![b'b'; 260], vec![b'c'; 40]].concat());
            equal(longest_shared(&a, &b), 260);
        },
    );
}

#[test]
fn handles_very_different_lengths() {
    for (n, m) in [(10, 600), (600, 10)] {
        large(
            &format!("{n} a's and an x versus an x and {m} b's"),
            2 * 11 * 601,
            move || {
                let a = probes([vec![b'a'; n], vec![b'x']].concat());
                let b = probes([vec![b'x'], vec![b'b'; m]].concat());
                equal(longest_shared(&a, &b), 1);
            },
        );
    }
}

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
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

fn all_selections(a: &str, b: &str) -> usize {
    let Some(first) = a.chars().next() else {
        return 0;
    };
    let with = b
        .split_once(first)
        .map_or(0, |(_, rest)| 1 + all_selections(&a[1..], rest));
    with.max(all_selections(&a[1..], b))
}

fn check(a: &str, b: &str) {
    expect(
        format_args!("longest_shared of {a:?} and {b:?}"),
        all_selections(a, b),
        || {
            at_most(2 * (a.len() * b.len()) as u64, || {
                longest_shared(&probes(a.bytes()), &probes(b.bytes()))
            })
        },
    );
}
