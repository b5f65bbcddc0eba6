use super::days_until_warmer;
use counted::growth::{LINEAR, grows};
use counted::{big_stack, ends};
use seeded::cases;
use std::fmt::Debug;

/// Runs a test with a CPU time limit and a large stack, and reports `what` if it fails.
fn limited(what: &str, test: impl FnOnce() + Send + 'static) {
    let what = what.to_string();
    ends(move |doing| {
        doing.note(|| what.clone());
        big_stack(test);
    });
}

#[track_caller]
fn equal<T: PartialEq + Debug>(got: T, expected: T) {
    assert!(got == expected, "expected {expected:?}, got {got:?}");
}

/// Compares two long lists and reports only the first difference.
#[track_caller]
fn same_items<T: PartialEq + Debug>(got: &[T], expected: &[T]) {
    for (i, (got, expected)) in got.iter().zip(expected).enumerate() {
        assert!(
            got == expected,
            "at index {i}: expected {expected:?}, got {got:?}"
        );
    }
    let (got, expected) = (got.len(), expected.len());
    assert!(got == expected, "expected {expected} elements, got {got}");
}

fn check(temperatures: &[i32], expected: &[usize]) {
    let (temperatures, expected) = (temperatures.to_vec(), expected.to_vec());
    limited(&format!("days_until_warmer({temperatures:?})"), move || {
        equal(days_until_warmer(&temperatures), expected)
    });
}

fn brute_force(temperatures: &[i32]) -> Vec<usize> {
    let wait = |day: usize| {
        temperatures[day..]
            .iter()
            .position(|&later| later > temperatures[day])
    };
    (0..temperatures.len())
        .map(|day| wait(day).unwrap_or(0))
        .collect()
}

#[test]
fn no_warmer_day_returns_zero() {
    check(&[], &[]);
    check(&[9, 5, 2], &[0, 0, 0]);
}

#[test]
fn counts_the_days_to_the_first_warmer_one() {
    check(&[1, 2, 3], &[1, 1, 0]);
}

#[test]
fn one_day_can_end_several_waits() {
    check(&[5, 4, 3, 9], &[3, 2, 1, 0]);
}

#[test]
fn equal_temperature_is_not_warmer() {
    check(&[14, 12, 13, 16, 16], &[3, 1, 1, 0, 0]);
    check(&[7, 7, 8], &[2, 1, 0]);
}

#[test]
fn accepts_any_temperature() {
    check(&[i32::MIN, i32::MAX, -1, 0], &[1, 0, 1, 0]);
}

#[test]
fn random_lists_match_brute_force() {
    cases(200, |rng| {
        let temperatures = rng.vec(rng.size() / 8, |rng| rng.range(-2..4));
        check(&temperatures, &brute_force(&temperatures));
    });
}

#[test]
fn uses_linear_time() {
    grows(LINEAR, 1_000, 128_000, "days", |trial| {
        let days = trial.size;
        let colder = Vec::from_iter((0..days as i32 - 1).rev().chain([days as i32]));
        let waits = trial.time("days that get colder, followed by the warmest", || {
            days_until_warmer(&colder)
        });
        same_items(&waits, &Vec::from_iter((0..days).rev()));

        let steady = vec![20; days];
        let waits = trial.time("equal temperatures", || days_until_warmer(&steady));
        same_items(&waits, &vec![0; days]);
    });
}
