use super::majority;
use counted::{Probe, allocations, at_most, counts, expect, expect_at_most};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

/// A value that supports only equality comparisons.
#[derive(Debug, PartialEq, Eq)]
struct Vote(u8);

#[track_caller]
fn check(votes: &[u8], expected: Option<u8>) {
    let items: Vec<Vote> = votes.iter().map(|&vote| Vote(vote)).collect();
    expect!(
        majority(&items).map(|vote| vote.0),
        expected,
        "majority({votes:?})"
    );
    let items: Vec<Probe<u8>> = votes.iter().copied().map(Probe::new).collect();
    expect_at_most!(
        counts(|| majority(&items)).1.comparisons,
        2 * votes.len() as u64,
        "comparisons",
        "majority({votes:?})"
    );
}

#[test]
fn more_than_half_is_a_majority() {
    check(&[2, 1, 2, 3, 2], Some(2));
    check(&[7, 7, 7], Some(7));
    check(&[7], Some(7));
    check(&[1, 2, 1], Some(1));
}

#[test]
fn empty_slice_has_no_majority() {
    check(&[], None);
}

#[test]
fn exactly_half_is_not_enough() {
    check(&[1, 2], None);
    check(&[2, 1, 2, 1], None);
    check(&[5, 5, 6, 7], None);
}

#[test]
fn surviving_candidate_may_not_be_a_majority() {
    check(&[1, 2, 3], None);
    check(&[1, 1, 2, 2, 3], None);
}

#[test]
fn a_majority_may_come_late() {
    check(&[1, 2, 3, 3, 3], Some(3));
    check(&[1, 1, 2, 2, 2], Some(2));
}

#[test]
fn majority_elements_need_not_be_adjacent() {
    check(&[1, 2, 1, 3, 3, 1, 2, 1, 1], Some(1));
    check(&[1, 2, 2, 1, 3, 1, 3, 1, 1], Some(1));
    check(&[1, 2, 2, 1, 3, 1, 1], Some(1));
}

#[test]
fn all_short_slices_match_counting() {
    for len in 0..=9 {
        for code in 0..3_usize.pow(len) {
            let votes: Vec<u8> = (0..len)
                .map(|i| (code / 3_usize.pow(i) % 3) as u8)
                .collect();
            let count = |value| votes.iter().filter(|vote| **vote == value).count();
            let expected = (0..3).find(|&value| 2 * count(value) > votes.len());
            check(&votes, expected);
        }
    }
}

#[test]
fn uses_at_most_two_comparisons_per_element() {
    let orders: [(&str, Vec<u32>); 4] = [
        ("all different", (0..20_000).collect()),
        ("all equal", vec![7; 20_000]),
        ("two alternating values", [1, 2].repeat(10_000)),
        (
            "half different, then all equal",
            (0..20_000).map(|i| i.min(9_999)).collect(),
        ),
    ];
    for (order, values) in orders {
        let items: Vec<Probe<u32>> = values.into_iter().map(Probe::new).collect();
        expect_at_most!(
            counts(|| at_most(1_000_000, || majority(&items)))
                .1
                .comparisons,
            40_000,
            "comparisons",
            "20,000 items, {order}"
        );
    }
}

#[test]
fn nothing_is_allocated() {
    let items: Vec<Vote> = (0..=100).map(|i| Vote(i % 2)).collect();
    let input = "0, 1, 0, 1, ... 0, where 51 of 101 items are 0";
    let (_, heap) = allocations(|| expect!(majority(&items), Some(&Vote(0)), "{input}"));
    expect_at_most!(heap.calls, 0, "allocations", "{input}");
    for len in [0, 1, 2, 100] {
        expect_at_most!(
            allocations(|| majority(&items[..len])).1.calls,
            0,
            "allocations",
            "{len} items that alternate between 0 and 1"
        );
    }
}

#[test]
fn one_vote_decides_a_large_election() {
    for (twos, expected) in [(69_999, Some(1)), (70_000, None), (70_001, Some(2))] {
        let items = [vec![Probe::new(1_u8); 70_000], vec![Probe::new(2); twos]].concat();
        expect!(
            at_most(1_000_000, || majority(&items)).map(|item| *item.inner()),
            expected,
            "70000 ones, then {twos} twos"
        );
    }
}
