use super::search;
use counted::problem::{equal, expect, large, within_counting_reads};
use counted::{Probe, at_most};

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

fn check(items: &[usize], target: usize) {
    let expected = items.iter().position(|&item| item == target);
    let items = probes(items.iter().copied());
    expect(
        format_args!("search({items:?}, {target})"),
        expected,
        || at_most(1_000, || search(&items, &Probe::new(target))),
    );
}

#[test]
fn finds_targets_on_both_sides() {
    for target in [40, 70, 10, 25] {
        check(&[40, 55, 70, 10, 25], target);
    }
}

#[test]
fn missing_target_returns_none() {
    check(&[40, 55, 70, 10, 25], 30);
    check(&[5], 3);
    check(&[], 3);
}

#[test]
fn handles_two_elements() {
    check(&[8, 3], 3);
    check(&[8, 3], 8);
}

#[test]
fn handles_unrotated_array() {
    for target in 1..=4 {
        check(&[1, 2, 3, 4], target);
    }
}

#[test]
fn all_small_rotations_match_linear_scan() {
    for len in 1..=10 {
        for shift in 0..len {
            let items: Vec<usize> = (0..len).map(|i| (i + shift) % len * 2 + 1).collect();
            for target in 0..=2 * len {
                check(&items, target);
            }
        }
    }
}

#[test]
fn uses_logarithmic_time() {
    const LEN: usize = 1 << 18;
    for shift in [0, 1, 100_000, LEN - 1] {
        large(&format!("0..2^18, rotated left by {shift}"), move || {
            let items = probes((shift..LEN).chain(0..shift));
            for index in [0, 1, LEN / 3, LEN - 1] {
                equal(
                    within_counting_reads(100, || search(&items, &items[index])),
                    Some(index),
                );
            }
            equal(
                within_counting_reads(100, || search(&items, &Probe::new(LEN))),
                None,
            );
        });
    }
}
