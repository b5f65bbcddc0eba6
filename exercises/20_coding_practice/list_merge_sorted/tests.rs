use super::{List, ListNode, merge_sorted};
use counted::{Probe, allocations, at_most, counts, ends, expect, no_panic, small_stack};
use std::cmp::Ordering;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn the_values_of_both_come_out_in_order() {
    check(&[1, 4, 6], &[2, 5]);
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
fn equal_values_from_a_come_first() {
    check(&[4], &[4]);
    check(&[1, 4, 6], &[2, 4]);
    check(&[5, 5, 5], &[5, 5]);
    check(&[0, 0, 1, 1], &[0, 1, 1]);
}

#[test]
fn random_lists_match_stable_sort() {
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
fn relinks_existing_nodes() {
    let (a, b) = (chain([0, 2, 4]), chain([1, 3, 5]));
    let (left, right) = (places(&a), places(&b));
    let expected = [left[0], right[0], left[1], right[1], left[2], right[2]];
    let merged = merge_sorted(a, b);
    expect!(
        places(&merged),
        expected,
        "the lists 0, 2, 4 and 1, 3, 5\nthe addresses of the nodes, which must be the original ones"
    );
}

#[test]
fn there_are_fewer_comparisons_than_nodes_and_no_allocations() {
    check(&[1, 3], &[2]);
    let evens: Vec<u32> = (0..1_000).map(|i| 2 * i).collect();
    let odds: Vec<u32> = evens.iter().map(|i| i + 1).collect();
    let high: Vec<u32> = evens.iter().map(|i| i + 2_000).collect();
    let cases = [
        ("interleaved", &evens, &odds, 1_999),
        ("all of a first", &evens, &high, 1_000),
        ("all of b first", &high, &evens, 1_000),
        ("all of a first, then equal", &evens, &evens, 1_999),
    ];
    for (what, a, b, allowed) in cases {
        let list = |values: &[u32]| chain(values.iter().map(|&value| Probe::new(value)));
        let (a, b) = (list(a), list(b));
        let ((merged, did), heap) =
            allocations(|| counts(|| at_most(100_000, || merge_sorted(a, b))));
        let values = values(merged);
        expect_sorted(&values, 2_000, &format!("1,000 nodes per list, {what}"));
        assert!(
            did.comparisons <= allowed,
            "1,000 nodes in each list, {what}: {} comparisons, but the limit is {allowed}",
            did.comparisons
        );
        expect!(
            heap.calls,
            0,
            "1,000 nodes in each list, {what}: your allocations"
        );
    }
}

#[test]
fn appends_without_traversing_the_result() {
    check(&[1, 3], &[2]);
    ends(|doing| {
        doing.note(|| "100,000 nodes in each list".into());
        let merged = merge_sorted(
            chain((0..100_000).map(|i| 2 * i)),
            chain((0..100_000).map(|i| 2 * i + 1)),
        );
        assert!(
            values(merged).into_iter().eq(0..200_000),
            "100,000 even and 100,000 odd numbers were not merged correctly"
        );
    });
}

#[test]
fn long_lists_do_not_overflow_the_stack() {
    check(&[1, 3], &[2]);
    let (a, b) = (
        chain((0..2_500).map(|i| 2 * i)),
        chain((0..2_500).map(|i| 2 * i + 1)),
    );
    let merged = small_stack(64, || merge_sorted(a, b));
    assert!(
        values(merged).into_iter().eq(0..5_000),
        "2,500 even and 2,500 odd numbers were not merged correctly"
    );
    for (x, y) in [(0, 1), (1, 0), (0, 0)] {
        let (a, b) = (chain(vec![x; 2_500]), chain(vec![y; 2_500]));
        let merged = values(small_stack(64, || merge_sorted(a, b)));
        let what = format!("2,500 copies of {x} and 2,500 copies of {y}");
        expect_sorted(&merged, 5_000, &what);
    }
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

/// Returns the addresses of a list's nodes, in order.
fn places<T>(list: &List<T>) -> Vec<*const ListNode<T>> {
    let nodes = std::iter::successors(list.as_deref(), |node| node.next.as_deref());
    nodes.map(std::ptr::from_ref).collect()
}

/// A task with a due time. The name doesn't affect the ordering, and tasks can't be cloned.
#[derive(Debug)]
struct Task {
    due: u32,
    name: &'static str,
    number: usize,
}

impl Ord for Task {
    fn cmp(&self, other: &Self) -> Ordering {
        self.due.cmp(&other.due)
    }
}

impl PartialOrd for Task {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Task {
    fn eq(&self, other: &Self) -> bool {
        self.due == other.due
    }
}

impl Eq for Task {}

fn tasks(name: &'static str, due: &[u32]) -> Vec<Task> {
    let numbered = due.iter().enumerate();
    numbered
        .map(|(number, &due)| Task { due, name, number })
        .collect()
}

/// Merges lists with these due times, and checks each value and which list it came from.
#[track_caller]
fn check(a: &[u32], b: &[u32]) {
    let merged = no_panic!(
        merge_sorted(chain(tasks("a", a)), chain(tasks("b", b))),
        "merging {a:?} and {b:?}"
    );
    let mut expected = tasks("a", a);
    expected.extend(tasks("b", b));
    expected.sort();
    let show = |tasks: &[Task]| {
        tasks
            .iter()
            .map(|t| format!("{} ({}[{}])", t.due, t.name, t.number))
            .collect::<Vec<_>>()
            .join(", ")
    };
    expect!(
        show(&values(merged)),
        show(&expected),
        "the lists {a:?} and {b:?}: each value and where it came from"
    );
}
