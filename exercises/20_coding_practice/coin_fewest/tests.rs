use super::fewest;
use counted::big_stack;
use counted::problem::{equal, expect, large};
use seeded::cases;

fn check(coins: &[u32], amount: usize) {
    // Bit `s` is set if exactly this many coins can add up to `s`.
    let mut sums = 1_u64;
    let expected = (0..=amount).find(|_| {
        let paid = sums >> amount & 1 == 1;
        sums = coins
            .iter()
            .filter(|&&coin| coin < 64)
            .fold(0, |all, coin| all | sums << coin);
        paid
    });
    expect(
        format_args!("fewest({coins:?}, {amount})"),
        expected,
        || fewest(coins, amount),
    );
}

#[test]
fn solves_the_example() {
    expect(format_args!("fewest([1, 3, 4], 6)"), Some(2), || {
        fewest(&[1_u32, 3, 4], 6)
    });
}

#[test]
fn reuses_denominations() {
    check(&[1, 5], 12);
}

#[test]
fn largest_coin_is_not_always_best() {
    check(&[1, 3, 4], 6);
    check(&[5, 3], 9);
}

#[test]
fn returns_none_for_impossible_amount() {
    check(&[2], 3);
    check(&[], 1);
}

#[test]
fn zero_amount_needs_no_coins() {
    check(&[], 0);
    check(&[2], 0);
}

#[test]
fn ignores_unusable_and_repeated_coins() {
    check(&[1_000_000_000, 2, 2], 4);
    check(&[2, 2, 3], 7);
}

#[test]
fn handles_large_denominations() {
    check(&[65_537], 1);
    expect(
        format_args!("fewest([70000, 30000], 100000)"),
        Some(2),
        || fewest(&[70_000_u32, 30_000], 100_000),
    );
    expect(format_args!("fewest([100000], 100000)"), Some(1), || {
        fewest(&[100_000_u32], 100_000)
    });
}

#[test]
fn random_cases_match_brute_force() {
    cases(500, |rng| {
        check(
            &rng.vec(1 + rng.size() / 30, |rng| rng.range(1..14)),
            rng.below(2 + rng.size() / 4),
        )
    });
}

#[test]
fn solves_each_amount_once() {
    limited("the amount 300 with 1, 2, ..., 300", || {
        equal(fewest(&Vec::from_iter(1..=300_u32), 300), Some(1))
    });
    limited("the amount 29,970 with 1, 999 and 1,000", || {
        equal(fewest(&[1_u32, 999, 1_000], 29_970), Some(30))
    });
    for (amount, expected) in [(20_000, Some(1_000)), (20_001, None)] {
        limited(
            &format!("the amount {amount} with 2, 4, ..., 20"),
            move || {
                let coins: Vec<u32> = (1..=10).map(|i| 2 * i).collect();
                equal(fewest(&coins, amount), expected)
            },
        );
    }
    limited("the amount 100,000 with ones", || {
        equal(fewest(&[1_u32], 100_000), Some(100_000))
    });
}

/// Runs a test with a CPU time limit and enough stack for recursion.
fn limited(input: &str, test: impl FnOnce() + Send + 'static) {
    large(input, || big_stack(test));
}
