use super::best_with_rest;
use counted::big_stack;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect, large};
use seeded::cases;

#[test]
fn solves_the_example() {
    expect(format_args!("best_with_rest([1, 2, 3, 0, 2])"), 3, || {
        best_with_rest(&[1_u32, 2, 3, 0, 2])
    });
}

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
    check(&[0, u32::MAX, 0, 0, u32::MAX]);
    check(&[u32::MAX, 0]);
}

#[test]
fn short_lists_match_brute_force() {
    for prices in lists(5, &[0, 1, 2, 4]) {
        check(&prices);
    }
    cases(200, |rng| check(&rng.vec(10, |rng| rng.range(0..10))));
}

#[test]
fn takes_linear_time() {
    grows(LINEAR, 240, 30_000, "days", |trial| {
        let cycles = trial.size / 3;
        let prices = [0, 1, 2].repeat(cycles);
        let got = trial.time("prices of 0, 1, 2, 0, 1, 2, ...", || {
            best_with_rest(&prices)
        });
        equal(got, cycles as u64 + 1);
    });
    limited("2,000 days of prices rising by 1", || {
        equal(best_with_rest(&Vec::from_iter(0..2_000_u32)), 1_999)
    });
    limited("2,000 days of prices falling by 1", || {
        equal(best_with_rest(&Vec::from_iter((0..2_000_u32).rev())), 0)
    });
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

fn all_plans(prices: &[u32]) -> u64 {
    let Some(&paid) = prices.first() else {
        return 0;
    };
    (1..prices.len())
        .map(|day| {
            u64::from(prices[day].saturating_sub(paid))
                + all_plans(prices.get(day + 2..).unwrap_or(&[]))
        })
        .fold(all_plans(&prices[1..]), u64::max)
}

fn check(prices: &[u32]) {
    expect(
        format_args!("best_with_rest({prices:?})"),
        all_plans(prices),
        || best_with_rest(prices),
    );
}

/// Runs a test with a CPU time limit and enough stack for recursion.
fn limited(input: &str, test: impl FnOnce() + Send + 'static) {
    large(input, || big_stack(test));
}
