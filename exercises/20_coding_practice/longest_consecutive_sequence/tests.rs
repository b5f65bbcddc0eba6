use super::longest_consecutive;
use counted::growth::{N_LOG_N, grows};
use counted::problem::{equal, expect};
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
    grows(N_LOG_N, 320, 40_000, "numbers", |trial| {
        let n = trial.size as i64;
        let mut shuffled = Vec::from_iter(0..n);
        Rng::new(trial.seed).shuffle(&mut shuffled);
        let padded = Vec::from_iter((-n / 2..n / 2).map(|i| i.max(0)));
        let cases = [
            ("one sequence, shuffled", shuffled, n),
            (
                "many zeros, and then a sequence that starts at 0",
                padded,
                n / 2,
            ),
            ("one sequence, ascending", Vec::from_iter(0..n), n),
            ("one sequence, descending", Vec::from_iter((0..n).rev()), n),
        ];

        for (input, nums, expected) in cases {
            equal(
                trial.time(input, || longest_consecutive(&nums)),
                expected as usize,
            );
        }
    });
}
