use super::find_peak;
use counted::Budget;
use counted::problem::run;
use std::fmt::Arguments;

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

fn check_peak(what: Arguments, len: u64, height: impl Fn(u64) -> i64) {
    let calls = if len <= 1 << 40 { 130 } else { 400 };
    let budget = Budget::new(calls, "calls to height");
    let got = run(what, || {
        find_peak(len, |i| {
            budget.spend();
            assert!(i < len, "height({i}) is outside 0..{len}");
            height(i)
        })
    });
    let is_peak = |i| {
        i < len
            && (i == 0 || height(i - 1) < height(i))
            && (i == len - 1 || height(i + 1) < height(i))
    };
    let expected = if len == 0 { "None" } else { "a peak" };
    assert!(
        got.map_or(len == 0, is_peak),
        "{what}: expected {expected}, got {got:?}"
    );
}

fn check(values: &[i64]) {
    check_peak(
        format_args!("the values {values:?}"),
        values.len() as u64,
        |i| values[i as usize],
    );
}

#[test]
fn solves_the_example() {
    check(&[3, 8, 5, 6, 9]);
}

#[test]
fn finds_inner_peak() {
    check(&[1, 7, 2]);
    check(&[3, 8, 5, 4, 2]);
}

#[test]
fn finds_peak_at_either_end() {
    check(&[9, 5, 1]);
    check(&[1, 5, 9]);
    check(&[1, 2]);
    check(&[2, 1]);
}

#[test]
fn handles_zero_and_one_position() {
    check(&[]);
    check(&[4]);
}

#[test]
fn handles_large_values() {
    let large = 10_i64.pow(18);
    check(&[-large]);
    check(&[-large, large]);
    check(&[large, -large]);
}

#[test]
fn finds_peak_in_all_short_lists() {
    for list in lists(6, &[1, 2, 3, 4]) {
        if list.windows(2).all(|pair| pair[0] != pair[1]) {
            check(&list);
        }
    }
}

#[test]
fn uses_logarithmic_time() {
    for peak in [0, 1, 123_456_789_012, (1 << 40) - 2, (1 << 40) - 1] {
        check_peak(
            format_args!("2^40 positions with one peak at {peak}"),
            1 << 40,
            |i| -(i.abs_diff(peak) as i64),
        );
    }
}
