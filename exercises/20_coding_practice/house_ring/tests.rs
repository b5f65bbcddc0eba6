use super::best_ring;
use counted::big_stack;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect, large};
use seeded::cases;

fn check(offers: &[u32]) {
    let n = offers.len();
    let allowed = (0..1_u32 << n).filter(|bits| n < 2 || bits & (bits << 1 | bits >> (n - 1)) == 0);
    let expected = allowed
        .map(|bits| {
            (0..n)
                .filter(|i| bits >> i & 1 == 1)
                .map(|i| u64::from(offers[i]))
                .sum()
        })
        .fold(0, u64::max);
    expect(format_args!("best_ring({offers:?})"), expected, || {
        best_ring(offers)
    });
}

#[test]
fn solves_the_example() {
    expect(format_args!("best_ring([5, 1, 2, 6])"), 7, || {
        best_ring(&[5_u32, 1, 2, 6])
    });
}

#[test]
fn never_chooses_adjacent_houses() {
    check(&[4, 5, 4, 0]);
}

#[test]
fn first_and_last_are_adjacent() {
    check(&[5, 1, 2, 6]);
    check(&[5, 1, 6]);
    check(&[6, 1, 5]);
}

#[test]
fn handles_smallest_inputs() {
    check(&[]);
    check(&[7]);
    check(&[2, 3]);
}

#[test]
fn can_skip_two_in_a_row() {
    check(&[9, 1, 1, 9, 1, 1]);
}

#[test]
fn handles_large_sums() {
    check(&[u32::MAX; 4]);
    check(&[u32::MAX]);
}

#[test]
fn random_inputs_match_brute_force() {
    cases(500, |rng| {
        check(&rng.vec(2 + rng.size() / 12, |rng| rng.range(0..10)))
    });
}

#[test]
fn solves_each_subproblem_once() {
    limited("1,000 offers of 0", || equal(best_ring(&[0_u32; 1_000]), 0));

    grows(LINEAR, 400, 50_000, "houses", |trial| {
        let offers = vec![1_u32; trial.size];
        equal(
            trial.time("offers of 1", || best_ring(&offers)),
            trial.size as u64 / 2,
        );
    });
}

/// Runs a test with a CPU time limit and enough stack for recursion.
fn limited(input: &str, test: impl FnOnce() + Send + 'static) {
    large(input, || big_stack(test));
}
