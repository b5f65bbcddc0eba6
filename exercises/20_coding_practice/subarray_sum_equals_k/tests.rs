use super::subarray_sum;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect};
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
    grows(LINEAR, 400, 60_000, "values", |trial| {
        let n = trial.size as u64;
        let zeros = vec![0; trial.size];
        let got = trial.time("only zeros, with k = 0", || subarray_sum(&zeros, 0));
        equal(got, n * (n + 1) / 2);

        let ones = vec![1; trial.size];
        let got = trial.time("only ones, with k = n / 2", || {
            subarray_sum(&ones, n as i32 / 2)
        });
        equal(got, n - n / 2 + 1);
    });
}
