use super::first_missing_positive;
use counted::problem::{equal, expect, large, within_counting_reads};
use counted::{Probe, allocations, at_most};
use seeded::{Rng, cases};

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

fn check(ids: &[i64]) {
    let expected = (1..).find(|id| !ids.contains(id)).unwrap();
    expect(
        format_args!("first_missing_positive({ids:?})"),
        expected,
        || {
            at_most(10_000, || {
                first_missing_positive(&mut probes(ids.iter().copied()))
            })
        },
    );
}

fn check_cost(what: &str, ids: Vec<i64>, expected: i64) {
    large(what, move || {
        let mut ids = probes(ids);
        equal(
            within_counting_reads(15 * 200_000, || {
                allocating(0, || first_missing_positive(&mut ids))
            }),
            expected,
        );
    });
}

#[test]
fn finds_first_gap() {
    check(&[4, 1, 2]);
    check(&[3, 4, 1, 6]);
    check(&[8, 9]);
}

#[test]
fn complete_range_returns_next_number() {
    check(&[2, 3, 1]);
    check(&[1]);
    check(&[]);
    check(&[2, 1]);
}

#[test]
fn ignores_zero_and_negative_values() {
    check(&[0, 1]);
    check(&[-1, -2]);
    check(&[-2, 1, 0]);
}

#[test]
fn handles_duplicates() {
    check(&[1, 1]);
    check(&[2, 2, 2]);
    check(&[2, -6, 5, 1, 2]);
}

#[test]
fn handles_extreme_values() {
    check(&[i64::MIN, 1, i64::MAX]);
    check(&[(1 << 32) + 1, 2]);
}

#[test]
fn random_lists_match_brute_force() {
    cases(300, |rng| {
        let len = rng.below(11);
        check(&rng.vec(len, |rng| rng.range(-3..=len as i64 + 1)));
    });
}

#[test]
fn uses_linear_time_and_constant_space() {
    let mut ids: Vec<i64> = (1..=200_001).filter(|&id| id != 190_000).collect();
    Rng::new(1).shuffle(&mut ids);
    check_cost("1..=200001 without 190000, shuffled", ids, 190_000);
    check_cost("200,000 copies of 1", vec![1; 200_000], 2);
}
