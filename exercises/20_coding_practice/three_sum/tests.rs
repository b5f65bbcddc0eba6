use super::three_sum;
use counted::growth::{QUADRATIC, grows};
use counted::problem::{expect, same_items};
use seeded::cases;
use std::collections::BTreeSet;

/// Sorts a result, because any order is accepted.
fn sorted(mut triplets: Vec<[i32; 3]>) -> Vec<[i32; 3]> {
    for triplet in &mut triplets {
        triplet.sort_unstable();
    }
    triplets.sort_unstable();
    triplets
}

fn check(nums: &[i32]) {
    let mut expected = BTreeSet::new();
    for k in 0..nums.len() {
        for j in 0..k {
            for i in 0..j {
                let mut triplet = [nums[i], nums[j], nums[k]];
                if triplet.iter().sum::<i32>() == 0 {
                    triplet.sort_unstable();
                    expected.insert(triplet);
                }
            }
        }
    }
    expect(
        format_args!("three_sum({nums:?})"),
        Vec::from_iter(expected),
        || sorted(three_sum(nums)),
    );
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("three_sum([3, -2, 5, -2, 4, -1, -3])"),
        vec![[-3, -2, 5], [-3, -1, 4], [-2, -2, 4], [-2, -1, 3]],
        || sorted(three_sum(&[3, -2, 5, -2, 4, -1, -3])),
    );
}

#[test]
fn finds_triplets_in_unsorted_input() {
    check(&[5, -7, 2]);
    check(&[3, 5, -2, 4, -1, -3]);
}

#[test]
fn needs_three_different_indexes() {
    check(&[]);
    check(&[0, 0]);
    check(&[-2, 4, 9]);
    check(&[-4, 2, 9]);
}

#[test]
fn triplet_may_repeat_a_value() {
    check(&[0, 0, 0]);
    check(&[-1, -1, 2]);
    check(&[-2, 1, 1]);
}

#[test]
fn reports_each_triplet_once() {
    check(&[-3, -3, 1, 2]);
    check(&[-3, 1, 1, 2, 2]);
}

#[test]
fn handles_large_values() {
    check(&[-100_000, 100_000, 0]);
    check(&[50_000, -100_000, 50_000]);
    check(&[65_536, 0, 0]);
}

#[test]
fn random_lists_match_brute_force() {
    cases(1_000, |rng| {
        check(&rng.vec(3 + rng.size() / 11, |rng| rng.range(-4..=4)))
    });
}

#[test]
fn does_not_try_every_triplet() {
    grows(QUADRATIC, 20, 1_200, "numbers", |trial| {
        let max = trial.size as i32 | 1;
        let nums = Vec::from_iter((-max..=max).step_by(2).chain([2 * max - 2]));
        let got = trial.time("odd numbers and one even number", || three_sum(&nums));
        same_items(&sorted(got), &[[-max, 2 - max, 2 * max - 2]]);

        let zeros = vec![0; trial.size];
        let got = trial.time("only zeros", || three_sum(&zeros));
        same_items(&sorted(got), &[[0, 0, 0]]);
    });
}

#[test]
fn handles_many_triplets() {
    grows(QUADRATIC, 20, 600, "numbers", |trial| {
        let max = trial.size as i32 / 2;
        let mut expected = Vec::new();
        for a in -max..0 {
            for b in a + 1..=max {
                let c = -a - b;
                if b < c && c <= max {
                    expected.push([a, b, c]);
                }
            }
        }

        let nums = Vec::from_iter((-max..=max).rev());
        let got = trial.time("consecutive numbers around 0, descending", || {
            three_sum(&nums)
        });
        same_items(&sorted(got), &expected);
    });
}
