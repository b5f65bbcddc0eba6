use super::{Amount, two_sum};
use counted::{Probe, at_most, counts, expect, expect_at_most};
use std::ops::Sub;

#[track_caller]
fn assert_pair(amounts: &[i64], target: i64, expected: Option<(usize, usize)>) {
    expect!(
        two_sum(amounts, target),
        expected,
        "two_sum(&{amounts:?}, {target})"
    );
}

#[test]
fn finds_pair_that_adds_up_to_target() {
    assert_pair(&[7, 11, 15, 2], 9, Some((0, 3)));
    assert_pair(&[8, 3, 5, 6, 3], 9, Some((1, 3)));
    assert_pair(&[-4, 10, 4], 0, Some((0, 2)));
}

#[test]
fn returns_none_when_there_is_no_pair() {
    assert_pair(&[1, 2, 4], 7, None);
    assert_pair(&[5], 5, None);
    assert_pair(&[], 0, None);
}

#[test]
fn an_amount_is_not_paired_with_itself() {
    assert_pair(&[3, 5], 6, None);
    assert_pair(&[0], 0, None);
    assert_pair(&[5, 3, 3], 6, Some((1, 2)));
}

#[test]
fn the_pair_that_completes_first_wins() {
    assert_pair(&[1, 2, 3, 4], 5, Some((1, 2)));
    assert_pair(&[1, 5, 4, 0], 5, Some((0, 2)));
}

#[test]
fn uses_lowest_index_of_duplicate_amounts() {
    assert_pair(&[4, 4, 1], 5, Some((0, 2)));
    assert_pair(&[9, 4, 9, 4, 4, 1], 5, Some((1, 5)));
}

#[test]
fn extreme_values_do_not_overflow() {
    // 0 - i64::MIN is one more than i64::MAX, but 5 and -5 still form a pair.
    assert_pair(&[i64::MIN, 5, -5], 0, Some((1, 2)));
    // With wrapping arithmetic MAX + 1 would be MIN.
    assert_pair(&[i64::MAX, 1], i64::MIN, None);
    assert_pair(&[i64::MIN, -1], i64::MAX, None);
    assert_pair(&[i64::MAX, i64::MIN], -1, Some((0, 1)));
    assert_pair(&[i64::MAX, 0], i64::MAX, Some((0, 1)));
}

#[test]
fn random_lists_match_brute_force() {
    seeded::cases(3_000, |rng| {
        let spread = rng.range(1..=20);
        let len = rng.below(rng.size() / 2 + 2);
        let amounts = rng.vec(len, |rng| match rng.weighted(&[12, 1, 1]) {
            0 => rng.range(-spread..=spread),
            1 => i64::MIN + rng.range(0..=2),
            _ => i64::MAX - rng.range(0..=2),
        });
        let target = *rng.pick(&[0, 1, 2 * spread, -spread, i64::MIN, i64::MAX, -1]);
        assert_pair(&amounts, target, nested_loops(&amounts, target));
    });
}

/// Checks every pair. This is correct, but far too slow for a real ledger.
fn nested_loops(amounts: &[i64], target: i64) -> Option<(usize, usize)> {
    for j in 0..amounts.len() {
        for i in 0..j {
            if i128::from(amounts[i]) + i128::from(amounts[j]) == i128::from(target) {
                return Some((i, j));
            }
        }
    }
    None
}

#[test]
fn uses_constant_operations_per_amount() {
    assert_linear(500);
    let amounts = vec![metered(4); 500];
    let input = "500 amounts of 4, target 1";
    let call = || two_sum(&amounts, metered(1));
    let (_, did) = counts(|| expect!(call(), None, "{input}"));
    expect_at_most!(
        did.reads + did.comparisons + did.hashes,
        6_000,
        "subtractions, comparisons and hashes",
        "{input}"
    );
}

#[test]
fn operations_per_amount_stay_constant_for_large_inputs() {
    assert_linear(20_000);
    let amounts: Vec<Metered> = (0..66_000).map(|i| 2 * i).chain([1]).map(metered).collect();
    for (target, first) in [(1, 0), (131_999, 65_999)] {
        let call = || at_most(2_500_000, || two_sum(&amounts, metered(target)));
        expect!(
            call(),
            Some((first, 66_000)),
            "0, 2, .., 131998, 1, target {target}"
        );
    }
}

#[track_caller]
fn assert_linear(count: u64) {
    // All amounts are multiples of 4 and the target is odd, so there is no pair.
    let mut amounts: Vec<Metered> = (0..count as i64).map(|i| metered(4 * i)).collect();
    seeded::Rng::new(20).shuffle(&mut amounts);

    let target = 2 * count as i64 + 1;
    let input = format!("{count} multiples of 4, target {target}");
    let call = || at_most(2_500_000, || two_sum(&amounts, metered(target)));
    let (_, did) = counts(|| expect!(call(), None, "{input}"));
    expect_at_most!(
        did.reads + did.comparisons + did.hashes,
        12 * count,
        "subtractions, comparisons and hashes",
        "{input}"
    );
}

/// An amount that counts its comparisons, hashes and subtractions (recorded as reads).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Metered(Probe<i64>);

fn metered(amount: i64) -> Metered {
    Metered(Probe::new(amount))
}

impl Sub for Metered {
    type Output = Metered;
    fn sub(self, other: Metered) -> Metered {
        metered(*self.0 - other.0.inner())
    }
}

impl Amount for Metered {
    fn checked_sub(self, other: Metered) -> Option<Metered> {
        self.0.checked_sub(*other.0.inner()).map(metered)
    }
}
