use super::generate_parentheses;
use counted::allocations;
use counted::problem::{equal, expect, large};
use std::ops::ControlFlow::{Break, Continue};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

/// Checks that a call makes at most `limit` heap allocations.
#[track_caller]
fn allocating<T>(limit: u64, call: impl FnOnce() -> T) -> T {
    let (got, did) = allocations(call);
    assert!(
        did.calls <= limit,
        "expected at most {limit} allocations, got {}",
        did.calls
    );
    got
}

fn brute_force(pairs: usize) -> Vec<String> {
    let len = 2 * pairs;
    let balanced = |mask: &u32| {
        mask.count_ones() as usize == pairs
            && (0..len).all(|i| 2 * (mask >> i).count_ones() as usize <= len - i)
    };
    let spell = |mask: u32| {
        (0..len)
            .rev()
            .map(|i| if mask >> i & 1 == 0 { '(' } else { ')' })
            .collect()
    };
    (0..1 << len).filter(balanced).map(spell).collect()
}

fn check(pairs: usize, stop: usize) {
    let mut expected = brute_force(pairs);
    let flow = if stop <= expected.len() {
        Break(())
    } else {
        Continue(())
    };
    expected.truncate(stop);
    let note = if flow.is_break() {
        format!(", with a break at visit {stop}")
    } else {
        String::new()
    };
    expect(
        format_args!("{pairs} pairs{note}"),
        (expected, flow),
        || {
            let mut seen = Vec::new();
            let flow = generate_parentheses(pairs, &mut |s| {
                seen.push(s.to_string());
                if seen.len() == stop {
                    Break(())
                } else {
                    Continue(())
                }
            });
            (seen, flow)
        },
    );
}

#[test]
fn zero_pairs_give_the_empty_string() {
    check(0, usize::MAX);
}

#[test]
fn visits_all_strings_in_order() {
    for pairs in 1..=7 {
        check(pairs, usize::MAX);
    }
}

#[test]
fn stops_at_a_break() {
    check(0, 1);
    for stop in 1..=5 {
        check(3, stop);
    }
}

#[test]
fn generates_strings_on_demand() {
    large(
        "all strings with 10 pairs, then 20,000 with 40 pairs",
        || {
            check(3, 1);
            for (pairs, expected) in [(10, 16_796), (40, 20_000)] {
                let mut visits = 0;
                let _ = allocating(64, || {
                    generate_parentheses(pairs, &mut |s| {
                        equal(s.len(), 2 * pairs);
                        visits += 1;
                        if visits == 20_000 {
                            Break(())
                        } else {
                            Continue(())
                        }
                    })
                });
                equal(visits, expected);
            }
        },
    );
}

#[test]
fn generates_long_strings() {
    large("the first two strings with 100 pairs", || {
        let (open, close) = ("(".repeat(99), ")".repeat(99));
        let mut seen = Vec::new();
        let flow = generate_parentheses(100, &mut |s| {
            seen.push(s.to_string());
            if seen.len() >= 2 {
                Break(())
            } else {
                Continue(())
            }
        });
        equal(
            seen,
            vec![format!("{open}(){close}"), format!("{open})({close}")],
        );
        equal(flow, Break(()));
    });
}
