use super::{List, ListNode, reverse};
use counted::growth::{LINEAR, grows};
use counted::problem::same_items;
use counted::{Counted, allocations, counts, expect, small_stack};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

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

#[track_caller]
fn check(given: &[u32]) {
    let expected: Vec<u32> = given.iter().rev().copied().collect();
    expect!(
        values(reverse(chain(given.to_vec()))),
        expected,
        "reverse of the list {given:?}"
    );
}

#[test]
fn the_values_come_out_in_reverse_order() {
    check(&[1, 2, 3]);
    check(&[5, 5, 7, 5]);
}

#[test]
fn swaps_two_nodes() {
    check(&[1, 2]);
}

#[test]
fn empty_and_single_node_lists_are_unchanged() {
    check(&[7]);
    check(&[]);
}

#[test]
fn handles_all_lengths_up_to_twenty() {
    for len in 0..=20 {
        check(&(0..len).collect::<Vec<u32>>());
    }
}

#[test]
fn relinks_existing_nodes() {
    let list = chain(0..10);
    let mut expected = places(&list);
    expected.reverse();
    let reversed = reverse(list);
    expect!(
        places(&reversed),
        expected,
        "the list 0, 1, ... 9\nthe addresses of the nodes, which must be the original ones"
    );
}

#[test]
fn nothing_is_allocated_cloned_or_dropped() {
    let list = chain((0..10).map(Counted::new));
    let ((reversed, did), heap) = allocations(|| counts(|| reverse(list)));
    expect!(heap.calls, 0, "a list of ten values: your allocations");
    expect!(
        (did.clones, did.drops),
        (0, 0),
        "a list of ten values: clones and drops"
    );
    expect!(
        values(reversed).len(),
        10,
        "a list of ten values: how many are left"
    );
}

#[test]
fn long_list_does_not_overflow_the_stack() {
    check(&[1, 2, 3]);
    let list = chain(0..20_000);
    let (reversed, heap) = small_stack(64, || allocations(|| reverse(list)));
    let values = values(reversed);
    assert!(
        values.iter().copied().eq((0..20_000).rev()),
        "a list of 20,000 nodes is not reversed"
    );
    expect!(heap.calls, 0, "a list of 20,000 nodes: your allocations");
}

#[test]
fn takes_linear_time() {
    grows(LINEAR, 1_000, 128_000, "nodes", |trial| {
        let list = chain(0..trial.size);
        let reversed = trial.time("ascending numbers", || reverse(list));
        same_items(&values(reversed), &Vec::from_iter((0..trial.size).rev()));
    });
}
