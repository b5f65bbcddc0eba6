use super::fewest;
use counted::Probe;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::cases;

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

fn check(coins: &[u64], amount: usize) {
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
        || fewest(&probes(coins.to_vec()), amount),
    );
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
fn ignores_unusable_coins() {
    check(&[u32::MAX.into(), 0, 2, 2], 4);
    check(&[0], 1);
    check(&[2, 2, 0, 3], 7);
    check(&[0], 0);
}

#[test]
fn handles_large_denominations() {
    check(&[65_537], 1);
    expect(
        format_args!("fewest([70000, 30000], 100000)"),
        Some(2),
        || fewest(&probes([70_000_u64, 30_000]), 100_000),
    );
    expect(
        format_args!("fewest([1, 999, 1000], 99900)"),
        Some(100),
        || fewest(&probes([1_u64, 999, 1_000]), 99_900),
    );
    expect(
        format_args!("fewest([1, 2, ..., 300], 300)"),
        Some(1),
        || fewest(&probes(1..=300_u64), 300),
    );
    expect(format_args!("fewest([100000], 100000)"), Some(1), || {
        fewest(&probes([100_000_u64]), 100_000)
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
    for (amount, expected) in [(20_000, Some(1_000)), (20_001, None)] {
        large(
            &format!("the amount {amount} with 2, 4, ..., 20"),
            50 * (amount as u64 + 1),
            move || {
                equal(
                    fewest(&probes((1..=10_u64).map(|i| 2 * i)), amount),
                    expected,
                )
            },
        );
    }
    large("the amount 100,000 with ones", 500_005, || {
        equal(fewest(&probes([1_u64]), 100_000), Some(100_000))
    });
}
