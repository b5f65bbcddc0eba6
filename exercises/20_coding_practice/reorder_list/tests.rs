use super::{List, ListNode, reorder};
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, same_items};

#[test]
fn solves_the_example() {
    expect(
        format_args!("reorder([1, 2, 3, 4, 5])"),
        vec![1, 5, 2, 4, 3],
        || {
            let mut list = list_of([1, 2, 3, 4, 5]);
            reorder(&mut list);
            into_vec(list)
        },
    );
}

#[test]
fn short_lists_are_unchanged() {
    check(0);
    check(1);
    check(2);
}

#[test]
fn reorders_even_lengths() {
    for len in (4..=20).step_by(2) {
        check(len);
    }
}

#[test]
fn reorders_odd_lengths() {
    for len in (3..20).step_by(2) {
        check(len);
    }
}

#[test]
fn relinks_existing_nodes() {
    let mut list = list_of(1..=4);
    let originals = addresses(&list);
    reorder(&mut list);

    let describe = |address| match originals.iter().position(|&old| old == address) {
        Some(index) => format!("node {}", index + 1),
        None => "a new node".to_string(),
    };
    let nodes: Vec<String> = addresses(&list).into_iter().map(describe).collect();
    assert!(
        nodes == ["node 1", "node 4", "node 2", "node 3"],
        "[1, 2, 3, 4]: expected the original nodes in the order 1, 4, 2, 3, got [{}]",
        nodes.join(", ")
    );
}

#[test]
fn runs_in_linear_time() {
    check(4);
    grows(LINEAR, 800, 100_000, "nodes", |trial| {
        let mut list = list_of(0..trial.size);
        trial.time("consecutive numbers", || reorder(&mut list));
        same_items(
            &into_vec(list),
            &alternate_ends(&Vec::from_iter(0..trial.size)),
        );
    });
}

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

fn alternate_ends(values: &[usize]) -> Vec<usize> {
    (0..values.len())
        .map(|i| {
            values[if i % 2 == 0 {
                i / 2
            } else {
                values.len() - 1 - i / 2
            }]
        })
        .collect()
}

fn check(len: usize) {
    let values: Vec<usize> = (1..=len).collect();
    expect(
        format_args!("reorder({values:?})"),
        alternate_ends(&values),
        || {
            let mut list = list_of(1..=len);
            reorder(&mut list);
            into_vec(list)
        },
    );
}
