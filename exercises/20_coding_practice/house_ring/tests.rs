use super::best_ring;
use counted::Probe;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::cases;

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

fn check(offers: &[u64]) {
    let n = offers.len();
    let allowed = (0..1_u32 << n).filter(|bits| n < 2 || bits & (bits << 1 | bits >> (n - 1)) == 0);
    let expected = allowed
        .map(|bits| {
            (0..n)
                .filter(|i| bits >> i & 1 == 1)
                .map(|i| offers[i])
                .sum()
        })
        .fold(0, u64::max);
    expect(format_args!("best_ring({offers:?})"), expected, || {
        best_ring(&probes(offers.to_vec()))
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
    check(&[u32::MAX.into(); 4]);
    check(&[u32::MAX.into()]);
}

#[test]
fn random_inputs_match_brute_force() {
    cases(500, |rng| {
        check(&rng.vec(2 + rng.size() / 12, |rng| rng.range(0..10)))
    });
}

#[test]
fn solves_each_subproblem_once() {
    large("50,001 offers of 1", 500_010, || {
        equal(best_ring(&probes(vec![1_u64; 50_001])), 25_000)
    });
    large("1,000 offers of 0", 10_000, || {
        equal(best_ring(&probes(vec![0_u64; 1_000])), 0)
    });
}
