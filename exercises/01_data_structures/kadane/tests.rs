use super::max_sum_run;
use counted::{allocations, expect, expect_at_most};
use std::ops::Range;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[track_caller]
fn assert_run(values: &[i64], expected: Option<(Range<usize>, i128)>) {
    expect!(
        max_sum_run(values.iter().copied()),
        expected,
        "max_sum_run({values:?})"
    );
}

#[test]
fn subarray_can_be_the_whole_list() {
    assert_run(&[3], Some((0..1, 3)));
    assert_run(&[1, 2, 3], Some((0..3, 6)));
}

#[test]
fn finds_subarray_with_largest_sum() {
    assert_run(&[2, -5, 3, 1], Some((2..4, 4)));
    assert_run(&[2, -5, 3, 1, -1, 4, -2], Some((2..6, 7)));
    let mut values = [2, -5, 3, 1].into_iter();
    expect!(
        max_sum_run(std::iter::from_fn(|| values.next())),
        Some((2..4, 4)),
        "[2, -5, 3, 1] without a `size_hint`"
    );
}

#[test]
fn returns_none_for_empty_input() {
    assert_run(&[], None);
}

#[test]
fn returns_largest_value_when_all_are_negative() {
    assert_run(&[-3], Some((0..1, -3)));
    assert_run(&[-4, -2, -9], Some((1..2, -2)));
    assert_run(&[-2, -2], Some((0..1, -2)));
}

#[test]
fn ties_go_to_the_earliest_start() {
    assert_run(&[4, -9, 4], Some((0..1, 4)));
    assert_run(&[0, 5], Some((0..2, 5)));
    assert_run(&[-1, 1, -1, 5], Some((1..4, 5)));
    assert_run(&[3, -3, 5], Some((0..3, 5)));
}

#[test]
fn remaining_ties_go_to_the_earliest_end() {
    assert_run(&[0, 0], Some((0..1, 0)));
    assert_run(&[5, 0], Some((0..1, 5)));
    assert_run(&[5, -2, 2, -1], Some((0..1, 5)));
    assert_run(&[-1, 0, 0], Some((1..2, 0)));
}

#[test]
fn subarray_can_include_negative_values() {
    assert_run(&[4, -1, 4], Some((0..3, 7)));
    assert_run(&[1, -2, 8, -3, 8, -9, 1], Some((2..5, 13)));
    assert_run(&[5, -4, 5, -4, 5], Some((0..5, 7)));
}

#[test]
fn discards_entire_negative_prefix() {
    // A window that drops its oldest value only when that increases the sum keeps the 2, and
    // therefore the -5.
    assert_run(&[2, -5, 3], Some((2..3, 3)));
    assert_run(&[1, 1, 1, -4, 9], Some((4..5, 9)));
    assert_run(&[3, -2, -2, 6], Some((3..4, 6)));
}

#[test]
fn sums_outside_i64_range_are_exact() {
    let max = i128::from(i64::MAX);
    assert_run(&[i64::MAX, 1], Some((0..2, max + 1)));
    assert_run(&[i64::MAX; 3], Some((0..3, 3 * max)));
    assert_run(&[i64::MIN, -1, i64::MIN], Some((1..2, -1)));
    assert_run(&[i64::MAX, i64::MAX, i64::MIN, 2], Some((0..2, 2 * max)));
}

#[test]
fn handles_i64_min() {
    let min = i128::from(i64::MIN);
    assert_run(&[i64::MIN], Some((0..1, min)));
    assert_run(&[i64::MIN, i64::MIN], Some((0..1, min)));
}

#[test]
fn random_lists_agree_with_all_their_runs() {
    seeded::cases(5_000, |rng| {
        let (low, high) = *rng.pick(&[(-9, 9), (-2, 2), (-9, -1), (0, 0), (-9, 3), (-1, 1)]);
        let len = rng.below(rng.size() / 4 + 2);
        let extremes = rng.chance(0.2);
        let values = rng.vec(len, |rng| match rng.below(4) {
            0 if extremes => *rng.pick(&[i64::MIN, i64::MAX]),
            _ => rng.range(low..=high),
        });
        assert_run(&values, best_of_all_runs(&values));
    });
}

/// Checks every subarray in order of start, then end. This is correct, but O(n^2).
fn best_of_all_runs(values: &[i64]) -> Option<(Range<usize>, i128)> {
    let mut best: Option<(Range<usize>, i128)> = None;
    for start in 0..values.len() {
        let mut sum = 0;
        for (last, &value) in values.iter().enumerate().skip(start) {
            sum += i128::from(value);
            if best.as_ref().is_none_or(|(_, most)| sum > *most) {
                best = Some((start..last + 1, sum));
            }
        }
    }
    best
}

#[test]
fn nothing_is_allocated() {
    let values = seeded::Rng::new(1).vec(1_000, |rng| rng.range(-9..=9));
    expect_at_most!(
        allocations(|| max_sum_run(values.iter().copied())).1.calls,
        0,
        "allocations",
        "1,000 random values"
    );
    let values = (0..140_000).map(|i| if i < 70_000 { -1 } else { 1 });
    expect!(
        max_sum_run(values),
        Some((70_000..140_000, 70_000)),
        "-1 repeated 70,000 times, then 1 repeated 70,000 times"
    );
}
