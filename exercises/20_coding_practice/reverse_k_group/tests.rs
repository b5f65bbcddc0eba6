use super::{List, ListNode, reverse_groups};
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, same_items};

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

fn reversed_chunks(mut values: Vec<usize>, k: usize) -> Vec<usize> {
    values
        .chunks_exact_mut(k.max(1))
        .for_each(<[usize]>::reverse);
    values
}

fn check(len: usize, k: usize) {
    let values: Vec<usize> = (1..=len).collect();
    expect(
        format_args!("reverse_groups({values:?}, {k})"),
        reversed_chunks(values.clone(), k),
        || into_vec(reverse_groups(list_of(1..=len), k)),
    );
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("reverse_groups([1, 2, 3, 4, 5, 6, 7, 8], 3)"),
        vec![3, 2, 1, 6, 5, 4, 7, 8],
        || into_vec(reverse_groups(list_of([1, 2, 3, 4, 5, 6, 7, 8]), 3)),
    );
}

#[test]
fn reverses_single_group() {
    check(3, 3);
}

#[test]
fn connects_consecutive_groups() {
    check(4, 2);
    check(9, 3);
}

#[test]
fn incomplete_group_keeps_its_order() {
    check(5, 3);
    check(3, 4);
    check(3, 1_000);
}

#[test]
fn zero_and_one_change_nothing() {
    check(3, 0);
    check(3, 1);
}

#[test]
fn handles_all_short_lists() {
    for len in 0..=12 {
        for k in 0..=13 {
            check(len, k);
        }
    }
}

#[test]
fn relinks_existing_nodes() {
    let list = list_of(1..=3);
    let expected = reversed_chunks(addresses(&list), 3);
    assert!(
        addresses(&reverse_groups(list, 3)) == expected,
        "[1, 2, 3] with k = 3: expected the original nodes in reverse order"
    );
}

#[test]
fn runs_in_linear_time() {
    check(4, 2);
    grows(LINEAR, 1_000, 128_000, "nodes", |trial| {
        for (input, k) in [("k = 3", 3), ("k is 40% of the length", trial.size * 2 / 5)] {
            let list = list_of(0..trial.size);
            let got = trial.time(input, || reverse_groups(list, k));
            same_items(
                &into_vec(got),
                &reversed_chunks((0..trial.size).collect(), k),
            );
        }
    });
}
