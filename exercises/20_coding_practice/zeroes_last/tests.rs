use super::zeroes_last;
use counted::growth::{LINEAR, grows};
use counted::problem::same_items;
use counted::{Probe, allocations, at_most, counts, expect, expect_at_most};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

/// Returns the nonzero numbers followed by the zeros.
fn two_lists(xs: &[u8]) -> Vec<u8> {
    let (mut stay, zeroes): (Vec<u8>, Vec<u8>) = xs.iter().partition(|x| **x != 0);
    stay.extend(zeroes);
    stay
}

/// Returns the items as your function leaves them.
fn rearranged<T: Copy + Default + PartialEq + std::fmt::Debug>(mut xs: Vec<T>) -> Vec<T> {
    zeroes_last(&mut xs);
    xs
}

#[track_caller]
fn check(xs: &[u8]) {
    expect!(
        rearranged(xs.to_vec()),
        two_lists(xs),
        "zeroes_last({xs:?})"
    );
}

#[test]
fn moves_zeros_to_the_end() {
    expect!(
        rearranged(vec![0, 5, 0, 0, 3, 8]),
        [5, 3, 8, 0, 0, 0],
        "zeroes_last([0, 5, 0, 0, 3, 8])"
    );
    check(&[0, 1]);
    check(&[5, 0]);
}

#[test]
fn with_nothing_to_move_nothing_changes() {
    check(&[]);
    check(&[0]);
    check(&[0, 0, 0]);
    check(&[1, 2, 3]);
    check(&[1, 2, 0, 0]);
}

#[test]
fn the_others_keep_their_order() {
    check(&[0, 1, 2, 3]);
    check(&[3, 0, 2, 0, 1]);
    check(&[1, 0, 2, 3, 0, 4]);
}

#[test]
fn handles_consecutive_zeros() {
    check(&[0, 0, 1]);
    check(&[1, 0, 0, 2]);
    check(&[0, 0, 0, 4, 0, 0, 5]);
}

/// A record. The empty one is all zeroes.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Order {
    amount: u32,
    id: u32,
}

#[test]
fn records_are_moved_and_equal_amounts_keep_their_order() {
    let order = |(amount, id)| Order { amount, id };
    let pairs = [(7, 1), (0, 0), (7, 2), (0, 0), (5, 3), (7, 4), (0, 5)];
    let orders = Vec::from(pairs.map(order));
    expect!(
        Vec::from_iter(rearranged(orders).iter().map(|it| (it.amount, it.id))),
        [(7, 1), (7, 2), (5, 3), (7, 4), (0, 5), (0, 0), (0, 0)],
        "orders as (amount, id), where (0, 0) is empty: {pairs:?}"
    );
}

#[test]
fn all_short_slices_match_reference() {
    for len in 0..=8 {
        for code in 0..3_usize.pow(len) {
            let xs: Vec<u8> = (0..len)
                .map(|i| (code / 3_usize.pow(i) % 3) as u8)
                .collect();
            check(&xs);
        }
    }
}

#[test]
fn makes_at_most_three_comparisons_per_item() {
    let mut xs: Vec<Probe<u32>> = (0..10_000).map(|i| Probe::new(i % 2)).collect();
    expect_at_most!(
        counts(|| at_most(100_000, || zeroes_last(&mut xs)))
            .1
            .comparisons,
        30_000,
        "comparisons",
        "10,000 items, every other one zero"
    );
    for code in 0..16 {
        let values = [0, 1, 2, 3].map(|i| code >> i & 1_u32);
        let mut xs = values.map(Probe::new);
        expect_at_most!(
            counts(|| zeroes_last(&mut xs)).1.comparisons,
            12,
            "comparisons",
            "zeroes_last({values:?})"
        );
    }
}

#[test]
fn handles_a_million_numbers_without_allocating() {
    grows(LINEAR, 1_000, 128_000, "numbers", |trial| {
        let half = trial.size / 2;
        let expected = [vec![1_u64; half], vec![0; half]].concat();
        for (input, xs) in [
            (
                "the first half is zero",
                [vec![0; half], vec![1; half]].concat(),
            ),
            ("every other one is zero", [0, 1].repeat(half)),
        ] {
            same_items(&trial.time(input, || rearranged(xs)), &expected);
        }
    });

    counted::ends(|doing| {
        doing.note(|| "a million numbers, the first half zero".into());
        let mut xs: Vec<u64> = (0..1_000_000)
            .map(|i| if i < 500_000 { 0 } else { i })
            .collect();
        let input = "500,000 zeros, then 500,000 to 999,999";
        expect_at_most!(
            allocations(|| zeroes_last(&mut xs)).1.calls,
            0,
            "allocations",
            "{input}"
        );
        let expected = |i| if i < 500_000 { 500_000 + i as u64 } else { 0 };
        if let Some(i) = (0..xs.len()).find(|&i| xs[i] != expected(i)) {
            expect!(
                xs[i],
                expected(i),
                "{input}: the number at index {i} afterward"
            );
        }
    });

    expect_at_most!(
        allocations(|| zeroes_last(&mut [1_u8, 0, 2])).1.calls,
        0,
        "allocations",
        "zeroes_last([1, 0, 2])"
    );
}
