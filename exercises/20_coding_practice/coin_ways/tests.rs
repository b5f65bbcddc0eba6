use super::ways;
use counted::big_stack;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect, large};
use seeded::cases;

fn all_ways(coins: &[u32], amount: u32) -> u64 {
    match coins {
        [] => u64::from(amount == 0),
        [coin, rest @ ..] => (0..=amount / coin)
            .map(|n| all_ways(rest, amount - n * coin))
            .sum(),
    }
}

fn check(coins: &[u32], amount: usize) {
    expect(
        format_args!("ways({coins:?}, {amount})"),
        all_ways(coins, amount as u32),
        || ways(coins, amount),
    );
}

#[test]
fn solves_the_example() {
    expect(format_args!("ways([1, 2], 4)"), 3, || ways(&[1_u32, 2], 4));
}

#[test]
fn reuses_denominations() {
    check(&[2], 6);
    check(&[1_000_000_000, 2], 5);
    check(&[65_537, 2], 5);
    check(&[50_000, 25_000, 49_999], 50_000);

    check(&[1, 257], 257);
}

#[test]
fn ignores_coin_order() {
    check(&[1, 2], 4);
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
        let mut coins = Vec::from_iter(1..10);
        rng.shuffle(&mut coins);
        coins.truncate(1 + rng.size() / 30);
        check(&coins, rng.below(2 + rng.size() / 4))
    });
}

#[test]
fn solves_each_subproblem_once() {
    limited("the amount 100 with 1 to 40", || {
        equal(ways(&Vec::from_iter(1..=40_u32), 100), 184_899_044)
    });
    limited("the amount 601 with 2, 4, ..., 40", || {
        let coins: Vec<u32> = (1..=20).map(|i| 2 * i).collect();
        equal(ways(&coins, 601), 0)
    });

    grows(LINEAR, 400, 50_000, "cents", |trial| {
        let count = trial.time("coins of 1 and 2", || ways(&[1_u32, 2], trial.size));
        equal(count, trial.size as u64 / 2 + 1);
    });
}

/// Runs a test with a CPU time limit and enough stack for recursion.
fn limited(input: &str, test: impl FnOnce() + Send + 'static) {
    large(input, || big_stack(test));
}
