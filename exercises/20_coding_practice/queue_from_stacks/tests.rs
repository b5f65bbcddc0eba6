use super::StackQueue;
use counted::{Case, at_most, counts, expect, expect_at_most};
use std::collections::VecDeque;

#[track_caller]
fn push(queue: &mut StackQueue<u64>, item: u64) {
    let case = Case {
        input: format_args!("push({item})"),
        expected: format_args!("no panic"),
    };
    case.run(|| queue.push(item));
}

/// Builds a queue by pushing these items.
fn queue<const N: usize>(items: [u64; N]) -> StackQueue<u64> {
    let mut queue = StackQueue::new();
    for item in items {
        push(&mut queue, item);
    }
    queue
}

#[test]
fn pops_in_fifo_order() {
    let mut queue = queue([1, 2, 3]);
    expect!(
        [queue.pop(), queue.pop(), queue.pop()],
        [Some(1), Some(2), Some(3)],
        "push 1, 2, 3, and pop three times"
    );
    push(&mut queue, 4);
    expect!(
        queue.peek(),
        Some(&4),
        "push 1, 2, 3, pop three times, push 4, and peek"
    );
}

#[test]
fn empty_queue_returns_none() {
    let mut queue = queue([]);
    expect!(queue.peek(), None, "peek on an empty queue");
    expect!(queue.pop(), None, "pop from an empty queue");
    push(&mut queue, 1);
    expect!(queue.pop(), Some(1), "push 1 and pop");
    expect!(queue.pop(), None, "push 1, pop, and pop once more");
    expect!(queue.peek(), None, "push 1, pop twice, and peek");
}

#[test]
fn peek_returns_oldest_without_removing_it() {
    let mut queue = queue([1, 2]);
    expect!(queue.peek(), Some(&1), "push 1, 2, and peek");
    expect!(queue.peek(), Some(&1), "push 1, 2, and peek twice");
    expect!(queue.pop(), Some(1), "push 1, 2, peek twice, and pop");
    expect!(queue.pop(), Some(2), "push 1, 2, peek twice, and pop twice");
}

#[test]
fn handles_interleaved_push_and_pop() {
    let mut queue = queue([1, 2]);
    expect!(queue.pop(), Some(1), "push 1, 2, pop");
    push(&mut queue, 3);
    expect!(queue.pop(), Some(2), "push 1, 2, pop, push 3, pop");
    push(&mut queue, 4);
    expect!(
        queue.pop(),
        Some(3),
        "push 1, 2, pop, push 3, pop, push 4, pop"
    );
    expect!(
        queue.peek(),
        Some(&4),
        "push 1, 2, pop, push 3, pop, push 4, pop, peek"
    );
}

#[test]
fn random_operations_match_vecdeque() {
    seeded::cases(200, |rng| {
        let mut queue = StackQueue::new();
        let mut model = VecDeque::new();
        let mut done = Vec::new();
        let weights = *rng.pick(&[[3, 1, 1], [1, 1, 1], [1, 3, 1]]);
        for item in 0..500 {
            let call = ["push", "pop", "peek"][rng.weighted(&weights)];
            done.push(call);
            let last = &done[done.len().saturating_sub(12)..];
            let input =
                format_args!("each item is its call's number; the last calls were {last:?}");
            match call {
                "push" => {
                    push(&mut queue, item);
                    model.push_back(item);
                }
                "pop" => expect!(queue.pop(), model.pop_front(), "{input}"),
                _ => expect!(queue.peek(), model.front(), "{input}"),
            }
        }
    });
}

#[test]
fn stores_items_in_the_stacks() {
    let items = 100;
    let (_, did) = counts(|| {
        let mut queue = StackQueue::new();
        (0..items).for_each(|item| push(&mut queue, item));
        for item in 0..items {
            expect!(queue.pop(), Some(item), "push 0 to 99 and pop all of them");
        }
    });
    if did.moves < items {
        let case = Case {
            input: format_args!("push and pop 100 items, which must be stored in the stacks"),
            expected: format_args!("at least {items} stack operations"),
        };
        case.fail(did.moves);
    }
}

#[test]
fn averages_at_most_four_stack_operations_per_call() {
    let items = 10_000;
    let calls = 6 * items;
    let (_, did) = counts(|| {
        at_most(1_000_000, || {
            let mut queue = StackQueue::new();
            (0..items).for_each(|item| push(&mut queue, item));
            for item in items..2 * items {
                push(&mut queue, item);
                expect!(queue.peek(), Some(&0), "push 0, 1, 2, ... and peek");
            }
            for item in 0..2 * items {
                expect!(
                    queue.pop(),
                    Some(item),
                    "push 0 to 19,999 and pop all of them"
                );
            }
            (0..items).for_each(|_| expect!(queue.pop(), None, "pop after the queue is drained"));
        })
    });
    expect_at_most!(
        did.moves,
        4 * calls,
        "stack operations",
        "{calls} calls to push, peek and pop"
    );
    let (_, did) = counts(|| {
        let mut queue = StackQueue::new();
        (0..200).for_each(|item| push(&mut queue, item));
        for item in 0..200 {
            push(&mut queue, 200 + item);
            expect!(
                queue.pop(),
                Some(item),
                "push 0 to 199, then alternate push and pop"
            );
        }
    });
    expect_at_most!(
        did.moves,
        2_400,
        "stack operations",
        "200 pushes, then 200 push/pop pairs"
    );
}
