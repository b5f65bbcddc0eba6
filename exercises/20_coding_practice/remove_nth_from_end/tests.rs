use super::{List, ListNode, remove_nth_from_end};
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect, same_items};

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

fn check(len: usize, n: usize) {
    let values: Vec<usize> = (1..=len).map(|i| 10 * i).collect();
    let mut rest = values.clone();
    let removed = (1..=len).contains(&n).then(|| rest.remove(len - n));
    expect(
        format_args!("remove_nth_from_end({values:?}, {n}), as (result, list)"),
        (removed, rest),
        || {
            let mut list = list_of(values.clone());
            (remove_nth_from_end(&mut list, n), into_vec(list))
        },
    );
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("remove_nth_from_end([8, 6, 4, 2], 3), as (result, list)"),
        (Some(6), vec![8, 4, 2]),
        || {
            let mut list = list_of([8, 6, 4, 2]);
            (remove_nth_from_end(&mut list, 3), into_vec(list))
        },
    );
}

#[test]
fn removes_inner_node() {
    check(4, 3);
    check(4, 2);
}

#[test]
fn removes_last_node() {
    check(3, 1);
}

#[test]
fn removes_head() {
    check(3, 3);
    check(1, 1);
}

#[test]
fn out_of_range_leaves_list_unchanged() {
    check(3, 4);
    check(3, 0);
    check(0, 1);
    check(3, 1_000);
}

#[test]
fn handles_all_short_lists() {
    for len in 0..=8 {
        for n in 0..=10 {
            check(len, n);
        }
    }
}

#[test]
fn keeps_the_other_nodes() {
    let mut list = list_of([7, 7, 7, 7]);
    let mut expected = addresses(&list);
    expected.remove(1);
    remove_nth_from_end(&mut list, 3);
    assert!(
        addresses(&list) == expected,
        "[7, 7, 7, 7] with n = 3: expected only the second node to be unlinked"
    );
}

#[test]
fn keeps_the_other_nodes_at_either_end() {
    for (n, index) in [(1, 3), (4, 0)] {
        let mut list = list_of([7, 7, 7, 7]);
        let mut expected = addresses(&list);
        expected.remove(index);
        remove_nth_from_end(&mut list, n);
        assert!(
            addresses(&list) == expected,
            "[7, 7, 7, 7] with n = {n}: expected only the node at index {index} to be unlinked"
        );
    }
}

#[test]
fn runs_in_linear_time() {
    check(4, 3);
    grows(LINEAR, 1_000, 128_000, "nodes", |trial| {
        let half = trial.size / 2;
        let mut list = list_of(0..2 * half);
        let removed = trial.time("removing the middle node", || {
            remove_nth_from_end(&mut list, half)
        });

        let rest = into_vec(list);
        equal(removed, Some(half));
        same_items(&rest, &Vec::from_iter((0..half).chain(half + 1..2 * half)));
    });
}
