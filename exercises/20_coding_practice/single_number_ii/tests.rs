use super::single_number;
use counted::allocations;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect};
use seeded::cases;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

/// Checks that a call makes at most `limit` heap allocations.
#[track_caller]
fn allocating<T>(limit: u64, call: impl FnOnce() -> T) -> T {
    let (got, did) = allocations(call);
    assert!(
        did.calls <= limit,
        "expected at most {limit} allocations, got {}",
        did.calls
    );
    got
}

fn check(ids: &[i64], expected: i64) {
    expect(format_args!("single_number({ids:?})"), expected, || {
        single_number(ids)
    });
}

#[test]
fn returns_the_only_value() {
    check(&[5], 5);
    check(&[0], 0);
}

#[test]
fn ignores_triples() {
    check(&[3, 3, 8, 3], 8);
    check(&[4, 9, 0, 9, 4, 4, 9], 0);
}

#[test]
fn handles_negative_values() {
    check(&[6, -2, 6, 6], -2);
    check(&[-1, -1, 7, -1], 7);
}

#[test]
fn handles_extreme_values() {
    let (min, max) = (i64::MIN, i64::MAX);
    check(&[max, min, max, max], min);
    check(&[min, min, max, min], max);
}

#[test]
fn handles_random_lists() {
    cases(200, |rng| {
        let mut values: Vec<i64> = (-5..=5).collect();
        rng.shuffle(&mut values);
        let mut ids = values[1..=1 + rng.size() / 30].repeat(3);
        ids.push(values[0]);
        rng.shuffle(&mut ids);
        check(&ids, values[0]);
    });
}

#[test]
fn takes_linear_time_without_allocating() {
    grows(LINEAR, 1_000, 128_000, "IDs", |trial| {
        let mut ids = Vec::from_iter(0..trial.size as i64 / 3).repeat(3);
        ids.insert(ids.len() * 9 / 10, 1 << 40);
        let got = trial.time("the single ID is near the end", || {
            allocating(0, || single_number(&ids))
        });
        equal(got, 1 << 40);
    });
}
