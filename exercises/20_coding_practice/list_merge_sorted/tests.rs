use super::{List, ListNode, merge_sorted};
use counted::growth::{LINEAR, grows};
use counted::problem::same_items;
use counted::{Probe, at_most, big_stack, counts, expect};

#[test]
fn the_values_of_both_come_out_in_order() {
    let merged = merge_sorted(chain([1, 4, 6]), chain([2, 4]));
    expect!(
        values(merged),
        [1, 2, 4, 4, 6],
        "merging [1, 4, 6] and [2, 4]"
    );

    check(&[2], &[1]);
    check(&[1, 2], &[3, 4]);
    check(&[3, 4], &[1, 2]);
}

#[test]
fn handles_empty_list() {
    check(&[], &[]);
    check(&[1, 2], &[]);
    check(&[], &[1, 2]);
}

#[test]
fn appends_rest_of_longer_list() {
    check(&[1], &[2, 3, 4, 5]);
    check(&[2, 3, 4, 5], &[1]);
    check(&[1, 9], &[2, 3]);
}

#[test]
fn keeps_duplicates() {
    check(&[4], &[4]);
    check(&[1, 4, 6], &[2, 4]);
    check(&[5, 5, 5], &[5, 5]);
    check(&[0, 0, 1, 1], &[0, 1, 1]);
}

#[test]
fn random_lists_match_sorting() {
    seeded::cases(2_000, |rng| {
        let highest = *rng.pick(&[1, 4, 100]);
        let mut sorted = || {
            let len = rng.below(7);
            let mut due = rng.vec(len, |rng| rng.range(0..=highest));
            due.sort();
            due
        };
        check(&sorted(), &sorted());
    });
}

#[test]
fn makes_at_most_three_comparisons_per_node() {
    check(&[1, 3], &[2]);
    let evens: Vec<u32> = (0..1_000).map(|i| 2 * i).collect();
    let odds: Vec<u32> = evens.iter().map(|i| i + 1).collect();
    let high: Vec<u32> = evens.iter().map(|i| i + 2_000).collect();
    let cases = [
        ("interleaved", &evens, &odds),
        ("all of a first", &evens, &high),
        ("all of b first", &high, &evens),
        ("all of a first, then equal", &evens, &evens),
    ];
    for (what, a, b) in cases {
        let list = |values: &[u32]| chain(values.iter().map(|&value| Probe::new(value)));
        let (a, b) = (list(a), list(b));
        let (merged, did) = big_stack(|| counts(|| at_most(100_000, || merge_sorted(a, b))));
        let values = values(merged);
        expect_sorted(&values, 2_000, &format!("1,000 nodes per list, {what}"));
        assert!(
            did.comparisons <= 6_000,
            "1,000 nodes in each list, {what}: {} comparisons, but the limit is 6,000",
            did.comparisons
        );
    }
}

#[test]
fn appends_without_traversing_the_result() {
    check(&[1, 3], &[2]);
    grows(LINEAR, 1_000, 128_000, "nodes", |trial| {
        let half = trial.size / 2;
        let evens = chain((0..half).map(|i| 2 * i));
        let odds = chain((0..half).map(|i| 2 * i + 1));

        let merged = trial.time("even numbers and odd numbers", || merge_sorted(evens, odds));
        same_items(&values(merged), &Vec::from_iter(0..2 * half));
    });
}

/// Checks a long result, and reports only the first two values that are out of order.
#[track_caller]
fn expect_sorted<T: PartialOrd + std::fmt::Debug>(values: &[T], len: usize, what: &str) {
    expect!(values.len(), len, "{what}: the length of the result");
    for (i, pair) in values.windows(2).enumerate() {
        assert!(
            pair[0] <= pair[1],
            "{what}: expected ascending values, got {pair:?} at index {i}"
        );
    }
}

/// Builds a list from these values.
fn chain<T>(values: impl IntoIterator<Item = T, IntoIter: DoubleEndedIterator>) -> List<T> {
    let values = values.into_iter().rev();
    values.fold(None, |next, value| Some(Box::new(ListNode { value, next })))
}

/// Consumes a list node by node and returns its values. Dropping a long list at once overflows the
/// stack.
fn values<T>(mut list: List<T>) -> Vec<T> {
    let mut values = Vec::new();
    while let Some(node) = list {
        values.push(node.value);
        list = node.next;
    }
    values
}

/// Merges lists with these values, and compares the result with sorting them.
#[track_caller]
fn check(a: &[u32], b: &[u32]) {
    let mut expected = [a, b].concat();
    expected.sort();

    expect!(
        values(merge_sorted(chain(a.to_vec()), chain(b.to_vec()))),
        expected,
        "merging {a:?} and {b:?}"
    );
}
