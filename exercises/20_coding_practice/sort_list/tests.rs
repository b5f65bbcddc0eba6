use super::{List, ListNode, sort_list};
use counted::problem::{expect, large, same_items};
use counted::{Probe, allocations, at_most, counts, small_stack};
use seeded::{Rng, cases};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

fn list_of<T>(values: impl IntoIterator<Item = T, IntoIter: DoubleEndedIterator>) -> List<T> {
    values
        .into_iter()
        .rfold(None, |next, value| Some(Box::new(ListNode { value, next })))
}

/// Consumes a list node by node, because dropping a long list at once overflows the stack.
fn into_vec<T>(mut list: List<T>) -> Vec<T> {
    let mut values = Vec::new();
    while let Some(node) = list {
        values.push(node.value);
        list = node.next;
    }
    values
}

/// Returns the addresses of a list's nodes, in order.
fn addresses<T>(list: &List<T>) -> Vec<usize> {
    let nodes = std::iter::successors(list.as_deref(), |node| node.next.as_deref());
    nodes.map(|node| std::ptr::from_ref(node).addr()).collect()
}

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

/// Returns the original index and the value of each node, in your order.
fn sorted_by_you(values: &[usize]) -> Vec<(Option<usize>, usize)> {
    let list = list_of(probes(values.iter().copied()));
    let before = addresses(&list);
    let list = at_most(10_000, || sort_list(list));
    let indexes = addresses(&list)
        .into_iter()
        .map(|node| before.iter().position(|&old| old == node));
    indexes
        .zip(into_vec(list).into_iter().map(usize::from))
        .collect()
}

fn check(values: &[usize]) {
    let mut expected: Vec<_> = (0..).map(Some).zip(values.iter().copied()).collect();
    expected.sort_by_key(|&(_, value)| value);
    expect(
        format_args!("sort_list({values:?}), as (original index, value)"),
        expected,
        || sorted_by_you(values),
    );
}

#[test]
fn handles_empty_list_and_single_node() {
    check(&[]);
    check(&[4]);
}

#[test]
fn sorts_distinct_values() {
    check(&[8, 3]);
    check(&[3, 8]);
    check(&[5, 1, 4, 2, 3]);
}

#[test]
fn equal_values_keep_their_order() {
    check(&[6, 2, 9, 2]);
    check(&[7, 7, 7]);
}

#[test]
fn random_lists_match_stable_sort() {
    cases(200, |rng| {
        let len = rng.below(17);
        check(&rng.vec(len, |rng| rng.below(6)));
    });
}

#[test]
fn sorts_long_lists_without_allocating() {
    check(&[8, 3]);
    let ascending = probes(0..30_000);
    let mut shuffled = ascending.clone();
    Rng::new(1).shuffle(&mut shuffled);
    let descending = probes((0..30_000).rev());
    for (order, values) in [
        ("shuffled", shuffled),
        ("ascending", ascending),
        ("descending", descending),
    ] {
        large(&format!("30,000 {order} values"), move || {
            let list = list_of(values);
            let ((list, heap), did) =
                counts(|| small_stack(256, || allocations(|| sort_list(list))));
            same_items(&into_vec(list), &probes(0..30_000));
            assert!(
                heap.calls == 0,
                "expected no allocations, got {}",
                heap.calls
            );
            assert!(
                did.comparisons <= 540_000,
                "expected at most 540000 comparisons, got {}",
                did.comparisons
            );
        });
    }
}

#[test]
fn sorts_long_lists_with_duplicates() {
    check(&[8, 3]);
    let mountain = Vec::from_iter((0..15_000).chain((0..15_000).rev()));
    for (shape, values) in [
        ("are all equal", vec![7; 30_000]),
        ("cycle through 0, 1 and 2", [0, 1, 2].repeat(10_000)),
        ("rise and then fall", mountain),
    ] {
        large(&format!("30,000 values that {shape}"), move || {
            let list = list_of(probes(values.iter().copied()));
            let mut expected = Vec::from_iter(addresses(&list).into_iter().enumerate());
            expected.sort_by_key(|&(index, _)| values[index]);
            let (list, did) = counts(|| small_stack(256, || sort_list(list)));
            let got = addresses(&list);
            let sorted = into_vec(list);
            same_items(
                &sorted,
                &probes(expected.iter().map(|&(index, _)| values[index])),
            );
            for (i, (index, address)) in expected.into_iter().enumerate() {
                assert!(
                    got[i] == address,
                    "at index {i}: expected the node from index {index}, got another one with an equal value"
                );
            }
            assert!(
                did.comparisons <= 540_000,
                "expected at most 540000 comparisons, got {}",
                did.comparisons
            );
        });
    }
}
