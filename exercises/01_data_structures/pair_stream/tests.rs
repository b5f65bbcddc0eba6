use super::{Amount, PairStream};
use counted::{Probe, allocations, at_most, counts, expect, expect_at_most};
use std::ops::Sub;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

/// Pushes the amounts and checks each result.
#[track_caller]
fn assert_stream(target: i64, pushes: &[(i64, Option<usize>)]) {
    let mut stream = PairStream::new(target);
    for (position, &(amount, expected)) in pushes.iter().enumerate() {
        let amounts: Vec<i64> = pushes[..=position].iter().map(|push| push.0).collect();
        expect!(
            stream.push(amount),
            expected,
            "target {target}, the last push of {amounts:?}"
        );
    }
}

#[test]
fn pairs_amount_with_open_match() {
    assert_stream(0, &[(70, None), (20, None), (-70, Some(0))]);
    assert_stream(9, &[(2, None), (3, None), (7, Some(0)), (6, Some(1))]);
}

#[test]
fn an_amount_is_paired_at_most_once() {
    assert_stream(0, &[(70, None), (-70, Some(0)), (-70, None), (70, Some(2))]);
    assert_stream(0, &[(5, None), (-5, Some(0)), (5, None), (-5, Some(2))]);
}

#[test]
fn an_amount_is_not_paired_with_itself() {
    assert_stream(0, &[(0, None), (0, Some(0)), (0, None)]);
    assert_stream(6, &[(3, None), (3, Some(0)), (3, None), (3, Some(2))]);
}

#[test]
fn equal_amounts_can_all_be_open() {
    let mut stream = PairStream::new(0);
    expect!(
        [5, 5, 5].map(|amount| stream.push(amount)),
        [None; 3],
        "target 0, push 5, 5, 5"
    );
    let mut sorted_results = || {
        let mut results = [-5; 4].map(|amount| stream.push(amount));
        results.sort();
        results
    };
    expect!(
        sorted_results(),
        [None, Some(0), Some(1), Some(2)],
        "target 0, push 5, 5, 5, then -5 four times: the sorted results"
    );
}

#[test]
fn uses_oldest_open_match() {
    let pushes = [70, 20, 70, 70].map(|amount| (amount, None));
    let answers = [(-70, Some(0)), (-70, Some(2)), (-70, Some(3)), (-70, None)];
    assert_stream(0, &[pushes, answers].concat());
}

#[test]
fn the_ends_of_the_type_do_not_overflow() {
    // With target 0, the complement of i64::MIN would be one more than i64::MAX. With wrapping
    // arithmetic, it would be i64::MIN.
    assert_stream(0, &[(i64::MIN, None), (i64::MIN, None)]);
    assert_stream(-1, &[(i64::MIN, None), (i64::MAX, Some(0))]);
}

#[test]
fn unmatchable_amounts_still_take_a_position() {
    assert_stream(0, &[(i64::MIN, None), (4, None), (-4, Some(1))]);
    assert_stream(
        i64::MAX,
        &[(-1, None), (i64::MIN, None), (i64::MAX, None), (0, Some(2))],
    );
}

#[test]
fn random_streams_agree_with_a_list_of_open_amounts() {
    seeded::cases(2_000, |rng| {
        let spread = rng.range(1..=8);
        let target = *rng.pick(&[0, 1, spread, -1, i64::MIN, i64::MAX]);
        let mut stream = PairStream::new(target);
        let mut pushed: Vec<i64> = Vec::new();
        let mut open: Vec<usize> = Vec::new();
        for position in 0..rng.size() {
            let amount = match rng.weighted(&[12, 1, 1]) {
                0 => rng.range(-spread..=spread),
                1 => i64::MIN + rng.range(0..=2),
                _ => i64::MAX - rng.range(0..=2),
            };
            let expected = open
                .iter()
                .position(|&i| i128::from(pushed[i]) + i128::from(amount) == i128::from(target))
                .map(|i| open.remove(i));
            if expected.is_none() {
                open.push(position);
            }
            pushed.push(amount);
            expect!(
                stream.push(amount),
                expected,
                "target {target}, the last push of {pushed:?}"
            );
        }
    });
}

#[test]
fn push_uses_constant_operations() {
    const OPEN: i64 = 2_000;
    // Push all the amounts, then their negatives in the same order, so up to 2,000 are open.
    let amounts = (1..=OPEN).chain((1..=OPEN).map(|amount| -amount));
    let mut stream = PairStream::new(metered(0));
    let input = format!("target 0, push 1 to {OPEN}, then -1 to -{OPEN}");
    let pairs = amounts.filter_map(|amount| stream.push(metered(amount)));
    let (_, did) = counts(|| expect!(pairs.count() as i64, OPEN, "{input}: the number of pairs"));
    let per_push = (did.reads + did.comparisons + did.hashes) / (2 * OPEN as u64);
    expect_at_most!(
        per_push,
        100,
        "subtractions, comparisons and hashes per push",
        "{input}"
    );

    let mut stream = PairStream::new(metered(0));
    at_most(100 * 132_000, || {
        for amount in (1..=66_000_i64).map(|amount| amount.min(65_000)) {
            expect!(
                stream.push(metered(amount)),
                None,
                "target 0, after only positive amounts: push({amount})"
            );
        }
        for (position, amount) in (1..=66_000_i64)
            .map(|amount| -amount.min(65_000))
            .enumerate()
        {
            expect!(
                stream.push(metered(amount)),
                Some(position),
                "pushing 66,000 amounts and then their negatives in the same order, at \
                 {amount}"
            );
        }
    });
}

#[test]
fn paired_amounts_are_not_retained() {
    // 20,000 pairs with distinct amounts. The second half of each pair arrives ten pushes after the
    // first.
    let mut stream = PairStream::new(0);
    let run = || {
        for amount in 1..=20_000 {
            stream.push(amount);
            if amount > 10 {
                stream.push(10 - amount);
            }
        }
    };
    expect_at_most!(
        allocations(run).1.peak,
        16 * 1024,
        "bytes in use",
        "40,000 pushes with at most 11 amounts open at a time"
    );
}

#[test]
fn paired_duplicates_are_not_retained() {
    // Some copies of this amount are always open, while thousands of others are added and paired.
    let mut stream = PairStream::new(0);
    let run = || {
        for _ in 0..10 {
            stream.push(7);
        }
        for _ in 0..20_000 {
            stream.push(7);
            stream.push(-7);
        }
    };
    expect_at_most!(
        allocations(run).1.peak,
        16 * 1024,
        "bytes in use",
        "40,000 pushes of 7 and -7 with at most 11 amounts open at a time"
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
