use super::find_range;
use counted::problem::{equal, expect, large};
use counted::{Probe, at_most, counts};

/// Checks that a call makes at most `limit` comparisons, hash computations and reads.
#[track_caller]
fn within<T>(limit: u64, call: impl FnOnce() -> T) -> T {
    let (got, did) = counts(|| at_most(4 * limit + 1_000, call));
    let used = did.comparisons + did.hashes + did.reads;
    assert!(
        used <= limit,
        "expected at most {limit} operations on elements, got {used}"
    );
    got
}

/// Returns all lists of up to `max_len` of these values, shortest first.
fn lists<T: Copy>(max_len: u32, values: &[T]) -> Vec<Vec<T>> {
    let base = values.len();
    let mut all = Vec::new();
    for len in 0..=max_len {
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

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

fn check(sorted: &[i64], target: i64) {
    let start = sorted.iter().filter(|&&value| value < target).count();
    let end = sorted.iter().filter(|&&value| value <= target).count();
    let sorted = probes(sorted.iter().copied());
    expect(
        format_args!("find_range({sorted:?}, {target})"),
        start..end,
        || at_most(1_000, || find_range(&sorted, target)),
    );
}

#[test]
fn finds_all_occurrences() {
    check(&[2, 5, 5, 5, 9], 5);
    check(&[2, 5, 9], 9);
    check(&[4, 4], 4);
}

#[test]
fn missing_target_returns_insertion_point() {
    for target in [1, 7, 10] {
        check(&[2, 5, 5, 5, 9], target);
    }
    check(&[], 3);
}

#[test]
fn handles_extreme_values() {
    for target in [i64::MIN, i64::MAX] {
        check(&[i64::MIN, 0, i64::MAX, i64::MAX], target);
    }
}

#[test]
fn short_lists_match_linear_scan() {
    for list in lists(6, &[1, 3, 5]) {
        if list.is_sorted() {
            for target in 0..=6 {
                check(&list, target);
            }
        }
    }
}

#[test]
fn uses_logarithmic_time() {
    for copies in [1, 1_000, 1 << 20] {
        large(
            &format!("2^20 elements, {copies} copies of each value"),
            move || {
                let sorted = probes((0..1_i64 << 20).map(|i| i / copies));
                let target = 700_000 / copies;
                equal(
                    within(96, || find_range(&sorted, target)),
                    (target * copies) as usize..((target + 1) * copies) as usize,
                );
            },
        );
    }
}

#[test]
fn missing_target_takes_logarithmic_time() {
    large(
        "the 2^20 even numbers from 0, with targets that are missing",
        || {
            let sorted = probes((0..1_i64 << 20).map(|i| 2 * i));
            for index in [0, 700_000, 1 << 20] {
                equal(
                    within(96, || find_range(&sorted, 2 * index as i64 - 1)),
                    index..index,
                );
            }
        },
    );
}
