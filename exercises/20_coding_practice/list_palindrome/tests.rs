use super::{List, ListNode, is_palindrome};
use counted::{allocations, ends, expect, no_panic, small_stack};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn accepts_even_length_palindrome() {
    check("abba");
    check("aa");
    check("abcd");
    check("ab");
}

#[test]
fn ignores_middle_node_of_odd_length_list() {
    check("aba");
    check("abcba");
    check("abc");
    assert!(
        is_palindrome(&mut chain([1.0, f64::NAN, 1.0])),
        "1, NaN, 1: expected true, got false; the middle is not compared with itself"
    );
}

#[test]
fn empty_and_single_node_lists_are_palindromes() {
    check("");
    check("a");
}

#[test]
fn a_difference_may_be_anywhere() {
    check("xbba");
    check("abca");
    check("abxcba");
    check("abcabc");
}

#[test]
fn restores_list_after_mismatch() {
    check("abcdefg");
    check("abcdef");
    check("xbcba");
}

#[test]
fn all_short_lists_match_reference() {
    for len in 0..=9 {
        for code in 0..1_u32 << len {
            let letter = |i: u32| if code >> i & 1 == 1 { 'b' } else { 'a' };
            check(&(0..len).map(letter).collect::<String>());
        }
    }
}

/// Builds a list of `len` numbers that count up from 0 and back down.
fn up_and_down(len: u32) -> List<u32> {
    chain((0..len).map(|i| i.min(len - 1 - i)))
}

#[test]
fn uses_no_allocations_or_recursion() {
    check("abba");
    for len in [5_000, 5_001] {
        let mut list = up_and_down(len);
        let (answer, heap) = small_stack(64, || allocations(|| is_palindrome(&mut list)));
        take_apart(list);
        expect!(answer, true, "a palindrome of {len} nodes");
        expect!(
            heap.calls,
            0,
            "a palindrome of {len} nodes: your allocations"
        );
    }
    for text in ["a", "aba", "abca"] {
        let mut list = chain(text.chars().map(Letter).collect::<Vec<_>>());
        let (_, heap) = allocations(|| is_palindrome(&mut list));
        expect!(heap.calls, 0, "the list {text:?}: your allocations");
    }
}

#[test]
fn does_not_traverse_to_each_counterpart() {
    check("abba");
    ends(|doing| {
        doing.note(|| "a palindrome of 200,000 nodes".into());
        let mut list = up_and_down(200_000);
        let answer = is_palindrome(&mut list);
        take_apart(list);
        expect!(answer, true, "a palindrome of 200,000 nodes");
    });
    ends(|doing| {
        let what = "140,000 zeros, except for a 1 at index 69,000";
        doing.note(|| what.into());
        let mut list = chain((0..140_000).map(|i| u32::from(i == 69_000)));
        let before = places(&list);
        let answer = is_palindrome(&mut list);
        let after = places(&list);
        take_apart(list);
        assert!(!answer, "{what}: expected false, got true");
        expect_same_nodes(&before, &after, what);
    });
}

/// A value that supports only equality comparisons.
#[derive(Debug, PartialEq)]
struct Letter(char);

/// Builds a list from these values.
fn chain<T>(values: impl IntoIterator<Item = T, IntoIter: DoubleEndedIterator>) -> List<T> {
    let values = values.into_iter().rev();
    values.fold(None, |next, value| Some(Box::new(ListNode { value, next })))
}

/// Consumes a list node by node and returns its values. Dropping a long list at once overflows the
/// stack.
fn take_apart<T>(mut list: List<T>) -> Vec<T> {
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

/// Checks the result and that the list is unchanged afterward.
#[track_caller]
fn check(text: &str) {
    let mut list = chain(text.chars().map(Letter).collect::<Vec<_>>());
    let before = places(&list);
    let answer = no_panic!(
        is_palindrome(&mut list),
        "the list of the letters of {text:?}"
    );
    let after = places(&list);
    let left: String = take_apart(list)
        .into_iter()
        .map(|letter| letter.0)
        .collect();
    let expected = text.chars().eq(text.chars().rev());
    expect!(answer, expected, "the list of the letters of {text:?}");
    expect!(left, text, "the values of the list {text:?} after the call");
    expect_same_nodes(&before, &after, &format!("the list {text:?}"));
}

/// Compares the addresses of a list's nodes, and reports only the first difference.
#[track_caller]
fn expect_same_nodes<T>(before: &[*const T], after: &[*const T], what: &str) {
    expect!(
        after.len(),
        before.len(),
        "{what}: the length after the call"
    );

    let Some(i) = before.iter().zip(after).position(|(old, new)| old != new) else {
        return;
    };
    let actual = match before.iter().position(|node| *node == after[i]) {
        Some(index) => format!("the node that was at index {index}"),
        None => "a new node".to_string(),
    };
    panic!("{what}: index {i} after the call\nexpected: the same node\nactual:   {actual}");
}
