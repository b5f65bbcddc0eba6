use super::combination_sum;
use counted::problem::{equal, expect, large};
use seeded::cases;

/// Tries every count for every size.
fn brute_force(sizes: &[u32], target: u32) -> Vec<Vec<u32>> {
    let Some((&size, rest)) = sizes.split_first() else {
        return vec![vec![]; usize::from(target == 0)];
    };
    let mut all = Vec::new();
    for count in 0..=target / size {
        for mut boxes in brute_force(rest, target - count * size) {
            boxes.extend(vec![size; count as usize]);
            boxes.sort();
            all.push(boxes);
        }
    }
    all.sort();
    all
}

fn check(sizes: &[u32], target: u32) {
    expect(
        format_args!("combination_sum({sizes:?}, {target})"),
        brute_force(sizes, target),
        || sorted(combination_sum(sizes, target)),
    );
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("combination_sum([5, 3, 4], 12)"),
        vec![vec![3, 3, 3, 3], vec![3, 4, 5], vec![4, 4, 4]],
        || sorted(combination_sum(&[5, 3, 4], 12)),
    );
}

#[test]
fn target_zero_has_the_empty_combination() {
    check(&[], 0);
    check(&[3], 0);
}

#[test]
fn unreachable_target_has_no_combinations() {
    check(&[], 4);
    check(&[4, 6], 9);
}

#[test]
fn reuses_a_size() {
    check(&[3], 9);
}

#[test]
fn lists_each_combination_once() {
    check(&[2, 3], 5);
}

#[test]
fn handles_unsorted_sizes() {
    check(&[5, 3, 4], 12);
    check(&[9, 2], 4);
}

#[test]
fn ignores_sizes_above_the_target() {
    check(&[1_000, 1], 3);
}

#[test]
fn random_inputs_match_brute_force() {
    cases(200, |rng| {
        let mut sizes: Vec<u32> = (1..=9).collect();
        rng.shuffle(&mut sizes);
        sizes.truncate(rng.below(5));
        check(&sizes, rng.size() as u32 / 5);
    });
}

#[test]
fn does_not_explore_orderings() {
    large(
        "the even sizes up to 20, with targets 6, 60 and 101",
        || {
            let sizes: Vec<u32> = (1..=10).map(|i| 2 * i).collect();
            check(&sizes, 6);
            equal(combination_sum(&sizes, 60).len(), 3_590);
            equal(combination_sum(&sizes, 101).len(), 0);
        },
    );
}

fn sorted(mut all: Vec<Vec<u32>>) -> Vec<Vec<u32>> {
    for combination in &mut all {
        combination.sort();
    }
    all.sort();
    all
}
