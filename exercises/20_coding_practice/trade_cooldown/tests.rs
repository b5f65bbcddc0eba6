use super::best_with_rest;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use counted::{Probe, allocations};
use seeded::cases;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn can_sell_next_day_or_later() {
    check(&[1, 4]);
    check(&[1, 3, 2, 9]);
}

#[test]
fn returns_zero_if_price_never_rises() {
    check(&[]);
    check(&[5]);
    check(&[5, 3, 1]);
}

#[test]
fn enforces_one_day_cooldown() {
    check(&[1, 5, 1, 5]);
    check(&[1, 2, 3, 0, 2]);
}

#[test]
fn handles_large_profits() {
    check(&[0, u32::MAX.into(), 0, 0, u32::MAX.into()]);
    check(&[u32::MAX.into(), 0]);
}

#[test]
fn short_lists_match_brute_force() {
    for prices in lists(5, &[0, 1, 2, 4]) {
        check(&prices);
    }
    cases(200, |rng| check(&rng.vec(10, |rng| rng.range(0..10))));
}

#[test]
fn uses_constant_space() {
    large("60,000 days of 0, 1, 2, 0, 1, 2, ...", 600_000, || {
        let prices = probes((0..60_000_u64).map(|day| day % 3));
        equal(in_memory(0, || best_with_rest(&prices)), 20_001);
    });
    for (how, from, profit) in [("rising", 0_i64, 1_999), ("falling", -1_999, 0)] {
        large(
            &format!("2,000 days of prices {how} by 1"),
            20_000,
            move || {
                let prices = probes((from..from + 2_000).map(i64::unsigned_abs));
                equal(in_memory(0, || best_with_rest(&prices)), profit);
            },
        );
    }
}

#[track_caller]
fn in_memory<T>(bytes: u64, call: impl FnOnce() -> T) -> T {
    let (got, did) = allocations(call);
    assert!(
        did.peak <= bytes,
        "expected peak heap usage of at most {bytes} bytes, got {}",
        did.peak
    );
    got
}

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

/// Returns all lists of up to `most` of these values, shortest first.
fn lists<T: Copy>(most: u32, values: &[T]) -> Vec<Vec<T>> {
    let base = values.len();
    let mut all = Vec::new();
    for len in 0..=most {
        for code in 0..base.pow(len) {
            all.push(
                (0..len)
                    .map(|i| values[code / base.pow(i) % base])
                    .collect(),
            );
        }
    }
    all
}

fn all_plans(prices: &[u64]) -> u64 {
    let Some(&paid) = prices.first() else {
        return 0;
    };
    (1..prices.len())
        .map(|day| {
            prices[day].saturating_sub(paid) + all_plans(prices.get(day + 2..).unwrap_or(&[]))
        })
        .fold(all_plans(&prices[1..]), u64::max)
}

fn check(prices: &[u64]) {
    expect(
        format_args!("best_with_rest({prices:?})"),
        all_plans(prices),
        || best_with_rest(&probes(prices.to_vec())),
    );
}
