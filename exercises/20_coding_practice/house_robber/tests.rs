use super::best_total;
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

fn check(offers: &[u32], expected: u64) {
    let offers = offers.to_vec();
    limited(&format!("best_total({offers:?})"), move || {
        equal(best_total(&offers), expected)
    });
}

fn brute_force(offers: &[u32]) -> u64 {
    let total = |mask: u32| {
        let chosen = (0..offers.len()).filter(|i| mask >> i & 1 == 1);
        chosen.map(|i| u64::from(offers[i])).sum()
    };
    let allowed = (0..1 << offers.len()).filter(|mask| mask & (mask << 1) == 0);
    allowed.map(total).fold(0, u64::max)
}

#[test]
fn handles_smallest_inputs() {
    check(&[], 0);
    check(&[7], 7);
}

#[test]
fn never_chooses_adjacent_houses() {
    check(&[2, 3], 3);
    check(&[3, 2], 3);
}

#[test]
fn largest_offer_is_not_always_best() {
    check(&[4, 5, 4], 8);
}

#[test]
fn can_skip_two_in_a_row() {
    check(&[5, 1, 2, 6], 11);
}

#[test]
fn handles_large_sums() {
    check(&[u32::MAX; 3], 2 * u64::from(u32::MAX));
}

#[test]
fn random_inputs_match_brute_force() {
    cases(200, |rng| {
        let offers = rng.vec(2 + rng.size() / 12, |rng| rng.range(0..10));
        check(&offers, brute_force(&offers));
    });
}

#[test]
fn uses_linear_time() {
    limited("1,000 offers of 0", || equal(best_total(&[0; 1_000]), 0));

    grows(LINEAR, 800, 100_000, "houses", |trial| {
        let offers = vec![1; trial.size];
        equal(
            trial.time("offers of 1", || best_total(&offers)),
            trial.size.div_ceil(2) as u64,
        );
    });
}
