use super::subarray_sum;
use counted::problem::{equal, expect, large};
use seeded::cases;

fn check(nums: &[i32], k: i32) {
    let sum = |part: &[i32]| part.iter().copied().map(i64::from).sum::<i64>();
    let expected = (1..=nums.len())
        .flat_map(|len| nums.windows(len))
        .filter(|part| sum(part) == i64::from(k))
        .count();
    expect(
        format_args!("subarray_sum({nums:?}, {k})"),
        expected as u64,
        || subarray_sum(nums, k),
    );
}

#[test]
fn solves_the_example() {
    expect(format_args!("subarray_sum([4, -1, 1, 3, 1], 4)"), 5, || {
        subarray_sum(&[4, -1, 1, 3, 1], 4)
    });
}

#[test]
fn counts_overlapping_subarrays() {
    check(&[9, 2, 3, 2, 5], 5);
    check(&[2, 4], 3);
}

#[test]
fn subarray_can_start_at_the_first_element() {
    check(&[5], 5);
    check(&[2, 3], 5);
}

#[test]
fn handles_negative_values() {
    check(&[4, -1, 1, 3, 1], 4);
    check(&[1, -2, -1], -3);
}

#[test]
fn does_not_count_empty_subarrays() {
    check(&[], 0);
    check(&[3], 0);
    check(&[0, 0, 0], 0);
}

#[test]
fn handles_large_sums() {
    check(&[1_000; 70], 66_000);
    check(&[-1_000; 70], -10_000_000);
}

#[test]
fn random_lists_match_brute_force() {
    cases(1_500, |rng| {
        check(
            &rng.vec(2 + rng.size() / 10, |rng| rng.range(-3..=3)),
            rng.range(-4..=4),
        )
    });
}

#[test]
fn handles_long_lists() {
    large("60,000 zeros, k = 0", || {
        equal(subarray_sum(&vec![0; 60_000], 0), 1_800_030_000)
    });
    large("40,000 ones, k = 20,000", || {
        equal(subarray_sum(&vec![1; 40_000], 20_000), 20_001)
    });
}
