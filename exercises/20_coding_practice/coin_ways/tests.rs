use super::ways;
use counted::Probe;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::cases;

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

fn all_ways(coins: &[u64], amount: u64) -> u64 {
    match coins {
        [] => u64::from(amount == 0),
        [coin, rest @ ..] if *coin == 0 || rest.contains(coin) => all_ways(rest, amount),
        [coin, rest @ ..] => (0..=amount / coin)
            .map(|n| all_ways(rest, amount - n * coin))
            .sum(),
    }
}

fn check(coins: &[u64], amount: usize) {
    expect(
        format_args!("ways({coins:?}, {amount})"),
        all_ways(coins, amount as u64),
        || ways(&probes(coins.to_vec()), amount),
    );
}

#[test]
fn reuses_denominations() {
    check(&[2], 6);
    check(&[u32::MAX.into(), 2], 5);
    check(&[65_537, 2], 5);
    check(&[50_000, 25_000, 49_999, 25_000], 50_000);
    check(&[1_000_000_008, 2], 5);
    check(&[1, 257], 257);
}

#[test]
fn ignores_coin_order() {
    check(&[1, 2], 4);
}

#[test]
fn ignores_zeros_and_duplicates() {
    check(&[2, 1, 2], 2);
    check(&[0, 1], 1);
    check(&[0], 0);
    check(&[0, 0], 1);
}

#[test]
fn zero_amount_has_one_combination() {
    check(&[], 0);
    check(&[3], 0);
    check(&[], 1);
}

#[test]
fn random_cases_match_brute_force() {
    cases(400, |rng| {
        check(
            &rng.vec(1 + rng.size() / 30, |rng| rng.range(0..10)),
            rng.below(2 + rng.size() / 4),
        )
    });
}

#[test]
fn reduces_large_counts_by_modulus() {
    large("the amount 3,000 with 1 to 40", 5 * 40 * 3_040, || {
        equal(ways(&probes(1..=40_u64), 3_000), 413_462_430)
    });
    large("the amount 50,000 with 1 and 2", 10 * 50_002, || {
        equal(ways(&probes(1..=2_u64), 50_000), 25_001)
    });
    large("the amount 2,000 with 1 to 100", 5 * 100 * 2_100, || {
        equal(ways(&probes(1..=100_u64), 2_000), 1_692_441)
    });
}

#[test]
fn impossible_amount_stays_within_read_limit() {
    large(
        "the amount 1,001 with 2, 4, ..., 40",
        5 * 20 * 1_021,
        || equal(ways(&probes((1..=20_u64).map(|i| 2 * i)), 1_001), 0),
    );
}
