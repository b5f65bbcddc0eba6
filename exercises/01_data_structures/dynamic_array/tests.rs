use super::DynArray;
use counted::{Counted, Scenario, counts, expect, no_panic};
use seeded::cases;
use std::mem::ManuallyDrop;

/// Runs `test` on a new array, then drops the array. If `test` panics, the array is leaked instead,
/// so that a broken implementation can't panic a second time.
fn with_array<T: std::fmt::Debug>(test: impl FnOnce(&mut DynArray<T>)) {
    let mut array = ManuallyDrop::new(DynArray::default());
    test(&mut array);
    drop(ManuallyDrop::into_inner(array));
}

fn values<T: Copy + std::fmt::Debug>(array: &DynArray<T>) -> Vec<Option<T>> {
    (0..array.len()).map(|i| array.get(i).copied()).collect()
}

#[test]
fn matches_the_example() {
    with_array(|array| {
        for value in [1, 2, 3] {
            no_panic!(array.push(value), "push({value})");
        }
        expect!(array.pop(), Some(3), "pop after pushing 1, 2 and 3");
        expect!(array.len(), 2, "the length of [1, 2]");
        expect!(array.get(2), None, "get(2) on [1, 2]");
    });
}

#[test]
fn a_pushed_value_can_be_read_at_its_index() {
    with_array(|array| {
        for value in 0..20 {
            no_panic!(array.push(value * 10), "push on an array of length {value}");
            expect!(
                array.len(),
                value + 1,
                "the length after {} pushes",
                value + 1
            );
        }
        for i in 0..20 {
            expect!(
                array.get(i),
                Some(&(i * 10)),
                "get({i}) after pushing 0, 10, .. 190"
            );
        }
    });
}

#[test]
fn get_returns_none_when_out_of_bounds() {
    with_array(|array| {
        assert!(array.is_empty(), "is_empty of a new array");
        expect!(array.get(0), None, "get(0) on an empty array");
        array.push('a');
        array.push('b');
        assert!(!array.is_empty(), "is_empty of an array of length 2");
        for i in [2, 3, 100, usize::MAX] {
            expect!(array.get(i), None, "get({i}) on an array of length 2");
        }
    });
}

#[test]
fn pop_takes_the_last_value() {
    with_array(|array| {
        expect!(array.pop(), None, "pop on an empty array");
        array.push(1);
        array.push(2);
        expect!(array.pop(), Some(2), "pop after pushing 1 and 2");
        expect!(array.len(), 1, "the length after pushing 1, 2 and one pop");
        array.push(3);
        expect!(array.pop(), Some(3), "pop after pushing 3 on [1]");
        expect!(array.pop(), Some(1), "pop on [1]");
        expect!(array.pop(), None, "pop after the last value was removed");
        expect!(
            array.len(),
            0,
            "the length after the last value was removed"
        );
    });
}

#[test]
fn growth_is_geometric() {
    with_array(|array| {
        let (mut moves, mut buffers) = (0, 0);
        for n in 1..=70_000_u64 {
            let did = counts(|| array.push(n)).1;
            moves += did.moves;
            buffers += did.buffers;
            assert!(moves >= n, "{n} pushes put {moves} values into `Slots`");
            assert!(
                moves <= 5 * n,
                "{n} pushes put {moves} values into slots, but the limit is {}. How much larger \
                 is each new buffer?",
                5 * n
            );
            let limit = 2 * u64::from(n.ilog2()) + 8;
            assert!(
                buffers <= limit,
                "{n} pushes allocated {buffers} buffers, but the limit is {limit}"
            );
        }
    });
}

#[test]
fn capacity_is_at_most_about_twice_the_length() {
    with_array(|array| {
        let mut moves = 0;
        for n in 1..=20_000 {
            moves += counts(|| array.push(n)).1.moves;
            if moves > 50 * n as u64 {
                // `growth_is_geometric` already fails in this case, and continuing would take too
                // long.
                break;
            }
            let (capacity, limit) = (array.capacity(), 2 * n + 8);
            assert!(
                capacity >= n && capacity <= limit,
                "after {n} pushes the capacity is {capacity}; at most {limit} is allowed"
            );
        }
    });
}

#[test]
fn alternating_push_and_pop_does_not_keep_reallocating() {
    push_and_pop_in_turn(0..=40);
}

#[test]
fn alternating_push_and_pop_does_not_keep_reallocating_large_arrays() {
    push_and_pop_in_turn([64, 100, 128, 1_000, 1_024]);
}

fn push_and_pop_in_turn(lengths: impl IntoIterator<Item = usize>) {
    for len in lengths {
        with_array(|array| {
            (0..len).for_each(|value| array.push(value));
            let did = counts(|| {
                for _ in 0..50 {
                    array.push(7);
                    array.pop();
                }
            })
            .1;
            assert!(
                did.buffers <= 2,
                "50 push/pop pairs at length {len} allocated {} new buffers",
                did.buffers
            );
        });
    }
}

#[test]
fn shrink_to_fit_leaves_no_empty_slot() {
    for len in 0..=20 {
        with_array(|array| {
            (0..len + 3).for_each(|value| array.push(value));
            (0..3).for_each(|_| {
                assert!(
                    array.pop().is_some(),
                    "pop returned None for a nonempty array"
                )
            });
            array.shrink_to_fit();
            expect!(
                array.capacity(),
                len,
                "capacity of {len} values after shrinking"
            );
            let expected: Vec<_> = (0..len).map(Some).collect();
            expect!(values(array), expected, "values after shrink_to_fit");
            no_panic!(array.push(99), "push after shrink_to_fit with {len} values");
            expect!(
                array.get(len),
                Some(&99),
                "get({len}) after shrinking and pushing one more value"
            );
        });
    }
    for len in (0..=20).chain([1_023]) {
        with_array(|array| {
            (0..len).for_each(|value| array.push(value));
            array.shrink_to_fit();
            expect!(
                array.capacity(),
                len,
                "capacity after {len} pushes and shrink_to_fit"
            );
        });
    }
}

#[test]
fn extend_from_appends_in_order() {
    with_array(|array| {
        array.push(1);
        array.extend_from([2, 3, 4]);
        array.extend_from(std::iter::empty());
        array.extend_from((5..=40).filter(|n| n % 5 == 0));
        let expected: Vec<_> = [1, 2, 3, 4, 5, 10, 15, 20, 25, 30, 35, 40]
            .map(Some)
            .to_vec();
        expect!(
            values(array),
            expected,
            "push(1), then extend_from with [2, 3, 4], with nothing, and with 5, 10, .. 40"
        );
    });
}

/// Repeatedly extends an array by `each` values until it holds at least 1,000.
fn extend_by(each: u64) {
    with_array(|array| {
        let (mut moves, mut buffers, mut calls) = (0, 0, 0);
        while array.len() < 1_000 {
            calls += 1;
            let did = counts(|| array.extend_from(0..each)).1;
            moves += did.moves;
            buffers += did.buffers;
            let n = calls * each;
            let done = format!("{calls} calls to extend_from with {each} values each");
            expect!(array.len() as u64, n, "the length after {done}");
            assert!(
                moves <= 5 * n,
                "{done} put {moves} values into slots, but the limit is {}",
                5 * n
            );
            let limit = 2 * u64::from(n.ilog2()) + 8;
            assert!(
                buffers <= limit,
                "{done} allocated {buffers} buffers, but the limit is {limit}"
            );
        }
    });
}

#[test]
fn one_long_extend_from_grows_geometrically() {
    extend_by(1_000);
    with_array(|array| {
        let mut values = 0..1_000;
        let stream = std::iter::from_fn(|| values.next());
        let moves = counts(|| array.extend_from(stream)).1.moves;
        let done = "extend_from with 1,000 values and no `size_hint`";
        expect!(array.len(), 1_000, "the length after {done}");
        assert!(
            moves <= 5_000,
            "{done} put {moves} values into slots, but the limit is 5000"
        );
    });
}

#[test]
fn many_short_extend_from_calls_grow_geometrically() {
    extend_by(1);
    extend_by(7);
}

#[test]
fn extend_from_does_not_overallocate() {
    with_array(|array| {
        for calls in 1..=10 {
            // Only one value in a hundred passes the filter, and the iterator can't know that in
            // advance.
            array.extend_from((0..10_000).filter(|n| n % 100 == 0));
            let (len, capacity) = (array.len(), array.capacity());
            expect!(
                len,
                100 * calls,
                "the length after {calls} calls to extend_from with 100 values each"
            );
            let limit = 2 * len + 8;
            assert!(
                capacity <= limit,
                "after {calls} calls that each appended 100 of 10,000 values, the capacity is \
                 {capacity}, but the limit is {limit}. An iterator may yield fewer values than \
                 the upper bound of its `size_hint`"
            );
        }
    });
    for each in [1, 3, 9, 33] {
        with_array(|array| {
            for calls in 1..=20 {
                array.extend_from(0..each);
                let (capacity, limit) = (array.capacity(), 2 * calls * each + 8);
                assert!(
                    capacity <= limit,
                    "after {calls} calls to extend_from(0..{each}), the capacity is {capacity}, \
                     but the limit is {limit}"
                );
            }
        });
    }
}

#[test]
fn each_value_is_dropped_exactly_once() {
    for len in [0, 1, 5, 33] {
        let did = counts(|| {
            with_array(|array| {
                array.extend_from((0..len).map(Counted::new));
                array.shrink_to_fit();
                let popped = array.pop();
                expect!(
                    popped.map(|v| *v),
                    (0..len).next_back(),
                    "pop after extend_from(0..{len}) and shrink_to_fit"
                );
                array.push(Counted::new(1));
            });
        })
        .1;
        expect!(
            did.drops,
            did.created,
            "values dropped vs. values created, for an array of length {len}"
        );
    }
}

#[test]
fn behaves_like_vec_under_random_operations() {
    cases(300, |rng| {
        with_array(|array| {
            let (mut model, mut log) = (Vec::new(), Scenario::new("an empty array"));
            for step in 0..rng.size() {
                match rng.weighted(&[5, 4, 1, 1]) {
                    0 => {
                        log.step(format!("push({step})"));
                        no_panic!(array.push(step), "{log}");
                        model.push(step);
                    }
                    1 => {
                        log.step("pop()");
                        expect!(array.pop(), model.pop(), "{log}");
                    }
                    2 => {
                        log.step("shrink_to_fit()");
                        no_panic!(array.shrink_to_fit(), "{log}");
                    }
                    _ => {
                        let more = rng.vec(rng.size() / 8, |_| step);
                        log.step(format!("extend_from({more:?})"));
                        no_panic!(array.extend_from(more.iter().copied()), "{log}");
                        model.extend(more);
                    }
                }
                let expected: Vec<_> = model.iter().copied().map(Some).collect();
                expect!(values(array), expected, "{log}\nthe values");
                let len = model.len();
                expect!(array.get(len), None, "{log}\nget({len})");
            }
        });
    });
}
