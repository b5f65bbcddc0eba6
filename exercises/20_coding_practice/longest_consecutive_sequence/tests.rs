use super::longest_consecutive;
use counted::problem::{equal, expect, large};
use seeded::{Rng, cases};

fn check(nums: &[i64]) {
    let length = |&start: &i64| {
        (start..=i64::MAX)
            .take_while(|value| nums.contains(value))
            .count()
    };
    let expected = nums.iter().map(length).max().unwrap_or(0);
    expect(
        format_args!("longest_consecutive({nums:?})"),
        expected,
        || longest_consecutive(nums),
    );
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("longest_consecutive([31, 8, 6, 30, 7, 8, 5])"),
        4,
        || longest_consecutive(&[31, 8, 6, 30, 7, 8, 5]),
    );
}

#[test]
fn finds_sequence_in_any_order() {
    check(&[31, 8, 6, 30, 7, 5]);
    check(&[1, -1, 0, -2]);
}

#[test]
fn handles_empty_list_and_isolated_values() {
    check(&[]);
    check(&[4]);
    check(&[2, 4, 6]);
}

#[test]
fn duplicates_count_once() {
    check(&[1, 2, 2, 3]);
    check(&[7, 7]);
}

#[test]
fn handles_values_that_are_far_apart() {
    check(&[1_000_000_000, -1_000_000_000, 999_999_999]);
    check(&[0, 65_537]);
}

#[test]
fn random_lists_match_brute_force() {
    cases(1_000, |rng| {
        check(&rng.vec(2 + rng.size() / 10, |rng| rng.range(-6..=6)))
    });
}

#[test]
fn counts_each_sequence_once() {
    large("the numbers 0 to 39,999, shuffled", || {
        let mut nums: Vec<i64> = (0..40_000).collect();
        Rng::new(1).shuffle(&mut nums);
        equal(longest_consecutive(&nums), 40_000);
    });
    large("20,000 zeros, then the numbers 0 to 19,999", || {
        let nums: Vec<i64> = (-20_000..20_000).map(|i| i.max(0)).collect();
        equal(longest_consecutive(&nums), 20_000);
    });
    large("the numbers 0 to 39,999, ascending", || {
        equal(longest_consecutive(&Vec::from_iter(0..40_000)), 40_000)
    });
    large("the numbers 0 to 39,999, descending", || {
        equal(
            longest_consecutive(&Vec::from_iter((0..40_000).rev())),
            40_000,
        )
    });
}
