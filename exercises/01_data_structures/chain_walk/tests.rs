use super::{Chain, Node, length, push_last};
use counted::{allocations, ends, small_stack};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

/// A chain that is taken apart node by node: to drop it as a whole is recursion.
struct Owned(Chain<u32>);

impl Owned {
    /// The values 1, 2, 3, ..., `n`.
    fn new(n: u32) -> Owned {
        let mut chain = None;
        for value in (1..=n).rev() {
            chain = Some(Box::new(Node { value, next: chain }));
        }
        Owned(chain)
    }

    /// At most `most` values, in case that there is no end.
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
        "length of a chain with the values {:?}\n  expected: {n}\n  got:      {answer}",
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
        "push_last of 99 to the chain {before:?}\n  expected: {expected:?}\n  got:      {after:?}"
    );
}

#[test]
fn the_length_is_the_number_of_nodes() {
    ends(|doing| {
        for n in [1, 2, 0, 3, 4, 5, 6] {
            doing.note(|| format!("length of a chain of {n} nodes"));
            check_length(n);
        }
    });
}

#[test]
fn a_new_value_stands_behind_the_last_one() {
    ends(|doing| {
        for n in 1..=6 {
            doing.note(|| format!("push_last to a chain of {n} nodes"));
            check_push(n);
        }
    });
}

#[test]
fn in_an_empty_chain_the_new_value_is_the_first() {
    ends(|doing| {
        doing.note(|| "push_last to an empty chain".into());
        check_push(0);
    });
}

#[test]
fn push_last_allocates_once() {
    ends(|doing| {
        for n in (0..=6).chain([300]) {
            doing.note(|| format!("push_last to a chain of {n} nodes"));
            let mut chain = Owned::new(n);
            let ((), heap) = allocations(|| push_last(&mut chain.0, 99));
            assert!(
                heap.calls == 1,
                "push_last to a chain of {n} nodes: {} allocations, and the new node needs 1",
                heap.calls
            );
        }
    });
}

// The last two: recursion that is too deep ends the whole program.

#[test]
fn the_length_of_a_long_chain_needs_no_recursion() {
    ends(|doing| {
        check_length(3);
        doing.note(|| "length of a chain of 20,000 nodes on a call stack of 64 KiB".into());
        small_stack(64, || check_length(20_000));
    });
}

#[test]
fn push_last_to_a_long_chain_needs_no_recursion() {
    ends(|doing| {
        check_push(3);
        doing.note(|| "push_last to a chain of 20,000 nodes on a call stack of 64 KiB".into());
        small_stack(64, || {
            let mut chain = Owned::new(20_000);
            push_last(&mut chain.0, 99);
            let values = chain.values(20_002);
            assert!(
                values.len() == 20_001 && values.last() == Some(&99),
                "push_last of 99 to a chain of 20,000 nodes: now it has {} nodes, and the last value \
                 is {:?}",
                values.len(),
                values.last()
            );
        });
    });
}

#[test]
fn the_first_node_stays_the_first() {
    ends(|_| {
        let mut chain = Owned::new(3);
        let first = |chain: &Owned| chain.0.as_deref().map(std::ptr::from_ref);
        let before = first(&chain);
        push_last(&mut chain.0, 99);
        assert!(
            first(&chain) == before,
            "push_last to a chain of 3 nodes: expected the same first node, got another"
        );
    });
}
