use super::three_sum;
use counted::problem::{expect, large, same_items};
use seeded::cases;
use std::collections::BTreeSet;

fn check(nums: &[i32]) {
    let mut expected = BTreeSet::new();
    for k in 0..nums.len() {
        for j in 0..k {
            for i in 0..j {
                let mut triplet = [nums[i], nums[j], nums[k]];
                if triplet.map(i64::from).iter().sum::<i64>() == 0 {
                    triplet.sort_unstable();
                    expected.insert(triplet);
                }
            }
        }
    }
    expect(
        format_args!("three_sum({nums:?})"),
        Vec::from_iter(expected),
        || three_sum(nums),
    );
}

#[test]
fn finds_triplets_in_ascending_order() {
    check(&[5, -7, 2]);
    check(&[3, 5, -2, 4, -1, -3]);
    check(&[3, -2, 5, -2, 4, -1, -3]);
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
fn handles_extreme_values() {
    check(&[i32::MIN, i32::MAX, 1]);
    check(&[i32::MIN, i32::MIN, 0]);
    check(&[i32::MAX, i32::MAX, 2]);
    check(&[i32::MIN, 1 << 30, 1 << 30]);
    check(&[1 << 30, i32::MIN, 1 << 30]);
    check(&[1 << 30, 1 << 30, i32::MIN]);
}

#[test]
fn random_lists_match_brute_force() {
    cases(1_000, |rng| {
        check(&rng.vec(3 + rng.size() / 11, |rng| rng.range(-4..=4)))
    });
}

#[test]
fn does_not_try_every_triplet() {
    large("the odd numbers from -899 to 899, and 1,796", || {
        let nums: Vec<i32> = (-899..=899).step_by(2).chain([1_796]).collect();
        same_items(&three_sum(&nums), &[[-899, -897, 1_796]]);
    });
    large("900 zeros", || {
        same_items(&three_sum(&[0; 900]), &[[0, 0, 0]])
    });
}

#[test]
fn handles_many_triplets() {
    large("the numbers from 300 down to -300", || {
        let mut expected = Vec::new();
        for a in -300..0 {
            for b in a + 1..=300 {
                let c = -a - b;
                if b < c && c <= 300 {
                    expected.push([a, b, c]);
                }
            }
        }
        same_items(&three_sum(&Vec::from_iter((-300..=300).rev())), &expected);
    });
}
