use super::{Chain, Node, length, push_last};
use counted::{allocations, ends, small_stack};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn the_length_is_the_number_of_nodes() {
    ends(|doing| {
        for n in [1, 2, 0, 3, 4, 5, 6] {
            doing.note(|| format!("length of a list of {n} nodes"));
            check_length(n);
        }
    });
}

#[test]
fn push_last_appends_after_last_node() {
    ends(|doing| {
        for n in 1..=6 {
            doing.note(|| format!("push_last on a list of {n} nodes"));
            check_push(n);
        }
    });
}

#[test]
fn push_last_works_on_empty_list() {
    ends(|doing| {
        doing.note(|| "push_last on an empty list".into());
        check_push(0);
    });
}

#[test]
fn push_last_allocates_once() {
    ends(|doing| {
        for n in (0..=6).chain([300]) {
            doing.note(|| format!("push_last on a list of {n} nodes"));
            let mut chain = Owned::new(n);
            let ((), heap) = allocations(|| push_last(&mut chain.0, 99));
            assert!(
                heap.calls == 1,
                "push_last on a list of {n} nodes made {} allocations; expected 1, for the new node",
                heap.calls
            );
        }
    });
}

// A stack overflow in either of the next two tests aborts the whole process.

#[test]
fn the_length_of_a_long_list_needs_no_recursion() {
    ends(|doing| {
        check_length(3);
        doing.note(|| "length of a list of 20,000 nodes with a 64 KiB call stack".into());
        small_stack(64, || check_length(20_000));
    });
}

#[test]
fn push_last_on_a_long_list_needs_no_recursion() {
    ends(|doing| {
        check_push(3);
        doing.note(|| "push_last on a list of 20,000 nodes with a 64 KiB call stack".into());
        small_stack(64, || {
            let mut chain = Owned::new(20_000);
            push_last(&mut chain.0, 99);
            let values = chain.values(20_002);
            assert!(
                values.len() == 20_001 && values.last() == Some(&99),
                "after push_last(99) on a list of 20,000 nodes, the list has {} nodes and its \
                 last value is {:?}",
                values.len(),
                values.last()
            );
        });
    });
}

#[test]
fn the_head_node_is_unchanged() {
    ends(|_| {
        let mut chain = Owned::new(3);
        let first = |chain: &Owned| chain.0.as_deref().map(std::ptr::from_ref);
        let before = first(&chain);
        push_last(&mut chain.0, 99);
        assert!(
            first(&chain) == before,
            "push_last on a list of 3 nodes replaced the first node; it must stay the same"
        );
    });
}

/// A list that is dropped one node at a time, because the default drop is recursive.
struct Owned(Chain<u32>);

impl Owned {
    /// Creates a list of the values 1, 2, 3, ..., `n`.
    fn new(n: u32) -> Owned {
        let mut chain = None;
        for value in (1..=n).rev() {
            chain = Some(Box::new(Node { value, next: chain }));
        }
        Owned(chain)
    }

    /// Returns at most `most` values, in case the list never ends.
    fn values(&self, most: usize) -> Vec<u32> {
        let mut values = vec![];
        let mut rest = &self.0;
        while let Some(node) = rest
            && values.len() < most
        {
            values.push(node.value);
            rest = &node.next;
        }
        values
    }
}

impl Drop for Owned {
    fn drop(&mut self) {
        let mut rest = self.0.take();
        while let Some(mut node) = rest {
            rest = node.next.take();
        }
    }
}

#[track_caller]
fn check_length(n: u32) {
    let chain = Owned::new(n);
    let answer = length(&chain.0);
    assert!(
        answer == n as usize,
        "length of the list {:?}\n  expected: {n}\n  got:      {answer}",
        chain.values(10)
    );
}

#[track_caller]
fn check_push(n: u32) {
    let mut chain = Owned::new(n);
    let before = chain.values(10);
    push_last(&mut chain.0, 99);
    let expected = [before.as_slice(), &[99]].concat();
    let after = chain.values(10);
    assert!(
        after == expected,
        "push_last(99) on the list {before:?}\n  expected: {expected:?}\n  got:      {after:?}"
    );
}
