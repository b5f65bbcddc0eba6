use super::{List, ListNode, is_palindrome};
use counted::expect;
use counted::growth::{LINEAR, grows};

#[test]
fn accepts_even_length_palindrome() {
    expect!(
        is_palindrome(&mut chain([1, 2, 2, 1])),
        true,
        "the list 1, 2, 2, 1"
    );
    expect!(is_palindrome(&mut chain([1, 2])), false, "the list 1, 2");
    check("aa");
    check("abcd");
    check("ab");
}

#[test]
fn ignores_middle_node_of_odd_length_list() {
    check("aba");
    check("abcba");
    check("abc");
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
fn does_not_traverse_to_each_counterpart() {
    check("abba");
    grows(LINEAR, 1_000, 140_000, "nodes", |trial| {
        let len = trial.size as u32;
        let almost = chain((0..len).map(|i| u32::from(i == len / 2 - 2)));
        let cases = [
            ("a palindrome", up_and_down(len), true),
            (
                "zeros, except for a 1 just before the middle",
                almost,
                false,
            ),
        ];

        for (input, mut list, expected) in cases {
            let answer = trial.time(input, || is_palindrome(&mut list));
            take_apart(list);
            assert!(
                answer == expected,
                "{input}: expected {expected}, got {answer}"
            );
        }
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

/// Checks the result for the list of these letters.
#[track_caller]
fn check(text: &str) {
    let mut list = chain(text.chars().map(Letter).collect::<Vec<_>>());
    let expected = text.chars().eq(text.chars().rev());
    expect!(
        is_palindrome(&mut list),
        expected,
        "the list of the letters of {text:?}"
    );
}
