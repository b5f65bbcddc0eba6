use super::{List, ListNode, sort_list};
use counted::problem::{expect, large, same_items};
use counted::{Probe, allocations, at_most, big_stack, counts};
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

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

fn sort(values: &[usize]) -> Vec<usize> {
    let list = list_of(probes(values.iter().copied()));
    let list = at_most(10_000, || sort_list(list));
    into_vec(list).into_iter().map(usize::from).collect()
}

fn check(values: &[usize]) {
    let mut expected = values.to_vec();
    expected.sort_unstable();
    expect(format_args!("sort_list({values:?})"), expected, || {
        sort(values)
    });
}

/// Checks the result, the comparisons and the allocations for 30,000 values.
#[track_caller]
fn check_large(input: &str, mut values: Vec<usize>) {
    large(input, move || {
        big_stack(|| {
            let list = list_of(probes(values.iter().copied()));
            let ((list, heap), did) =
                counts(|| at_most(2_000_000, || allocations(|| sort_list(list))));

            values.sort_unstable();
            same_items(&into_vec(list), &probes(values));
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
        })
    });
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("sort_list([6, 2, 9, 2])"),
        vec![2, 2, 6, 9],
        || sort(&[6, 2, 9, 2]),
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
fn keeps_duplicates() {
    check(&[2, 1, 2, 1]);
    check(&[7, 7, 7]);
}

#[test]
fn random_lists_match_sorting() {
    cases(200, |rng| {
        let len = rng.below(17);
        check(&rng.vec(len, |rng| rng.below(6)));
    });
}

#[test]
fn sorts_long_lists_without_allocating() {
    check(&[8, 3]);
    let mut shuffled = Vec::from_iter(0..30_000);
    Rng::new(1).shuffle(&mut shuffled);
    check_large("30,000 shuffled values", shuffled);
    check_large("30,000 ascending values", (0..30_000).collect());
    check_large("30,000 descending values", (0..30_000).rev().collect());
}

#[test]
fn sorts_long_lists_with_duplicates() {
    check(&[8, 3]);
    let mountain = (0..15_000).chain((0..15_000).rev()).collect();
    check_large("30,000 values that rise and then fall", mountain);
    check_large("30,000 equal values", vec![7; 30_000]);
    check_large(
        "30,000 values that cycle through 0, 1 and 2",
        [0, 1, 2].repeat(10_000),
    );
}
