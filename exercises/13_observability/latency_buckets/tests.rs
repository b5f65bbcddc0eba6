use super::buckets;
use counted::expect;

const BOUNDS: &[f64] = &[0.1, 0.5, 1.0];

#[track_caller]
fn check(bounds: &[f64], seconds: &[f64], expected: &[u64]) {
    expect!(
        buckets(bounds, seconds),
        expected,
        "buckets({bounds:?}, {seconds:?})"
    );
}

#[test]
fn buckets_are_cumulative() {
    check(BOUNDS, &[0.3], &[0, 1, 1, 1]);
    check(BOUNDS, &[0.7, 0.0, 0.7], &[1, 1, 3, 3]);
}

#[test]
fn upper_bound_is_inclusive() {
    check(BOUNDS, BOUNDS, &[1, 2, 3, 3]);
    check(BOUNDS, &[0.1, 0.5, 1.0].map(f64::next_up), &[0, 1, 2, 3]);
}

#[test]
fn the_last_bucket_counts_everything() {
    check(BOUNDS, &[2.0, f64::INFINITY], &[0, 0, 0, 2]);
    check(BOUNDS, &[0.05, 0.1, 0.3, 0.7, 2.0], &[2, 3, 4, 5]);
    let got = buckets(&[1.0], &vec![0.5; 70_000]);
    assert!(
        got == [70_000; 2],
        "70000 values of 0.5 with bound 1: expected [70000, 70000], got {got:?}"
    );
}

#[test]
fn either_list_can_be_empty() {
    check(BOUNDS, &[], &[0, 0, 0, 0]);
    check(&[], &[], &[0]);
    check(&[], &[0.3, 2.0], &[2]);
}

#[test]
fn random_lists_follow_the_rules() {
    seeded::cases(200, |rng| {
        let bounds: Vec<f64> = (-2..10)
            .filter(|_| rng.chance(0.5))
            .map(f64::from)
            .collect();
        let len = rng.below(12);
        let seconds = rng.vec(len, |rng| rng.below(28) as f64 / 2.0 - 3.0);
        let count = |bound| seconds.iter().filter(|value| *value <= bound).count() as u64;
        let expected: Vec<_> = bounds.iter().chain(&[f64::INFINITY]).map(count).collect();
        check(&bounds, &seconds, &expected);
    });
}
