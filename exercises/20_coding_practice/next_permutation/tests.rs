use super::next_permutation;
use counted::problem::{equal, expect, large, same_items, within};
use counted::{Probe, allocations};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

/// Checks that a call makes at most `limit` heap allocations.
#[track_caller]
fn allocating<T>(limit: u64, call: impl FnOnce() -> T) -> T {
    let (got, did) = allocations(call);
    assert!(
        did.calls <= limit,
        "expected at most {limit} allocations, got {}",
        did.calls
    );
    got
}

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

fn check<T: Ord + Clone + Debug>(items: &[T], next: &[T], advanced: bool) {
    expect(
        format_args!("next_permutation({items:?})"),
        (advanced, next.to_vec()),
        || {
            let mut items = items.to_vec();
            (next_permutation(&mut items), items)
        },
    );
}

#[test]
fn advances_to_next_permutation() {
    check(&[4, 6, 8], &[4, 8, 6], true);
    check(&[2, 5, 4, 1], &[4, 1, 2, 5], true);
}

#[test]
fn last_permutation_wraps_around() {
    check(&[9, 5, 2], &[2, 5, 9], false);
}

#[test]
fn handles_empty_list_and_single_element() {
    check::<u8>(&[], &[], false);
    check(&[4], &[4], false);
}

#[test]
fn handles_duplicates() {
    check(&[2, 2, 2], &[2, 2, 2], false);
    check(&[7, 7, 3], &[3, 7, 7], false);
    check(&[1, 2, 1], &[2, 1, 1], true);
    check(&[1, 2, 2], &[2, 1, 2], true);
}

#[test]
fn short_lists_match_brute_force() {
    let mut groups: BTreeMap<Vec<char>, BTreeSet<Vec<char>>> = BTreeMap::new();
    for text in strings(6, "abc") {
        let mut key: Vec<char> = text.chars().collect();
        key.sort_unstable();
        groups
            .entry(key)
            .or_default()
            .insert(text.chars().collect());
    }
    for group in groups.into_values() {
        let all = Vec::from_iter(group);
        for (items, next) in all.iter().zip(1..) {
            check(items, &all[next % all.len()], next < all.len());
        }
    }
}

#[test]
fn uses_linear_time_and_constant_space() {
    large("0, then 19,999 down to 1", || {
        let mut items = probes([0].into_iter().chain((1..20_000).rev()));
        equal(
            within(60_064, || allocating(0, || next_permutation(&mut items))),
            true,
        );
        same_items(&items, &probes([1, 0].into_iter().chain(2..20_000)));
    });
}

#[test]
fn stays_within_the_limits_for_other_shapes() {
    fn check_large(shape: &str, items: Vec<u32>, next: Vec<u32>, advanced: bool) {
        large(shape, move || {
            let mut items = probes(items);
            let limit = 3 * items.len() as u64 + 64;
            equal(
                within(limit, || allocating(0, || next_permutation(&mut items))),
                advanced,
            );
            same_items(&items, &probes(next));
        });
    }
    let rising = Vec::from_iter((2..20_002).map(|i| i / 2));
    let falling = Vec::from_iter(rising.iter().rev().copied());
    check_large(
        "0, then 10,000 down to 1, twice each",
        [&[0], &falling[..]].concat(),
        [&[1, 0], &rising[1..]].concat(),
        true,
    );
    check_large("10,000 down to 1, twice each", falling, rising, false);
    check_large(
        "20,000 equal elements",
        vec![7; 20_000],
        vec![7; 20_000],
        false,
    );
    check_large(
        "0 up to 19,999",
        (0..20_000).collect(),
        (0..19_998).chain([19_999, 19_998]).collect(),
        true,
    );
}
