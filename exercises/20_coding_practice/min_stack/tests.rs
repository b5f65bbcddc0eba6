use super::MinStack;
use Op::{Pop, Push};
use counted::Probe;
use counted::growth::{CONSTANT_PER_CALL, grows};
use counted::problem::{equal, expect, large, run, within};
use seeded::cases;

#[derive(Clone, Copy, Debug)]
enum Op {
    Push(i32),
    Pop,
}

fn check(ops: &[Op]) {
    let mut stack = MinStack::new();
    let mut model = Vec::new();
    for (i, op) in ops.iter().enumerate() {
        let done = &ops[..=i];
        match *op {
            Push(item) => {
                model.push(item);
                run(format_args!("{done:?}"), || stack.push(item));
            }
            Pop => expect(format_args!("the last of {done:?}"), model.pop(), || {
                stack.pop()
            }),
        }
        expect(format_args!("top after {done:?}"), model.last(), || {
            stack.top()
        });
        expect(
            format_args!("min after {done:?}"),
            model.iter().min(),
            || MinStack::min(&stack),
        );
    }
}

#[test]
fn empty_stack_returns_none() {
    check(&[Pop, Push(1), Pop, Pop, Push(4)]);
}

#[test]
fn minimum_can_be_at_the_bottom() {
    check(&[Push(1), Push(3), Push(2), Pop, Pop]);
}

#[test]
fn pop_restores_previous_minimum() {
    check(&[Push(5), Push(2), Push(8), Pop, Pop]);
}

#[test]
fn handles_equal_minimums() {
    check(&[Push(3), Push(1), Push(1), Pop, Pop]);
}

#[test]
fn random_operations_match_model() {
    cases(300, |rng| {
        check(&rng.vec(2 + rng.size() / 2, |rng| {
            if rng.chance(0.6) {
                Push(rng.range(-3..=3))
            } else {
                Pop
            }
        }))
    });
}

#[test]
fn operations_take_constant_time() {
    for (order, sign) in [("descending", -1), ("ascending", 1)] {
        large(
            &format!("pushing 10,000 items in {order} order, then popping them"),
            move || {
                let mut stack = MinStack::new();
                for i in 0..10_000 {
                    within(2, || stack.push(Probe::new(sign * i)));
                }
                for i in (0..10_000).rev() {
                    let (top, min) = (Probe::new(sign * i), Probe::new(0.min(sign * i)));
                    equal(within(2, || MinStack::min(&stack)), Some(&min));
                    equal(within(2, || stack.top()), Some(&top));
                    equal(within(2, || stack.pop()), Some(top));
                }
            },
        );
    }
}

#[test]
fn operations_do_not_scan_or_shift_the_stack() {
    grows(CONSTANT_PER_CALL, 2_000, 256_000, "items", |trial| {
        let len = trial.size as u64;
        let mut stack = MinStack::new();
        trial.time(
            "push the items in descending order, and then pop them",
            || {
                for item in (0..len).rev() {
                    stack.push(item);
                }
                for item in 0..len {
                    equal(MinStack::min(&stack), Some(&item));
                    equal(stack.pop(), Some(item));
                }
            },
        );
    });
}
