use super::DynArray;
use counted::{Counted, Scenario, counts, expect, no_panic};
use seeded::cases;
use std::mem::ManuallyDrop;
use std::panic::{AssertUnwindSafe, catch_unwind};

#[test]
fn insert_shifts_later_values_right() {
    with_array(['a', 'b', 'c'], |array| {
        no_panic!(array.insert(1, 'x'), "insert(1, 'x') on [a, b, c]");
        expect!(
            array.len(),
            4,
            "the length after insert(1, 'x') on [a, b, c]"
        );
        assert_holds(array, &['a', 'x', 'b', 'c'], "insert(1, 'x') on [a, b, c]");
    });
    with_array(['a', 'b', 'c'], |array| {
        array.insert(0, 'x');
        assert_holds(array, &['x', 'a', 'b', 'c'], "insert(0, 'x') on [a, b, c]");
    });
}

#[test]
fn insert_at_the_length_appends() {
    with_array([], |array| {
        array.insert(0, 'x');
        assert!(!array.is_empty(), "is_empty after insert(0, 'x')");
        assert_holds(array, &['x'], "insert(0, 'x') on an empty array");
        array.insert(1, 'y');
        assert_holds(array, &['x', 'y'], "insert(1, 'y') on [x]");
    });
}

#[test]
fn insert_grows_a_full_array() {
    for len in 1..=20 {
        with_array(0..len, |array| {
            no_panic!(
                array.insert(0, 99),
                "insert(0, 99) on an array of length {len}"
            );
            let expected: Vec<_> = std::iter::once(99).chain(0..len).collect();
            let after = format!("insert(0, 99) on an array of length {len}");
            assert_holds(array, &expected, &after);
        });
    }
}

#[test]
fn remove_closes_the_gap() {
    for (i, rest) in [(0, ['b', 'c']), (1, ['a', 'c']), (2, ['a', 'b'])] {
        with_array(['a', 'b', 'c'], |array| {
            let expected = ['a', 'b', 'c'][i];
            expect!(array.remove(i), expected, "remove({i}) on [a, b, c]");
            assert_holds(array, &rest, &format!("remove({i}) on [a, b, c]"));
        });
    }
}

#[test]
fn swap_remove_puts_the_last_value_into_the_gap() {
    for (i, rest) in [(0, ['d', 'b', 'c']), (1, ['a', 'd', 'c'])] {
        with_array(['a', 'b', 'c', 'd'], |array| {
            let expected = ['a', 'b'][i];
            expect!(
                array.swap_remove(i),
                expected,
                "swap_remove({i}) on [a, b, c, d]"
            );
            assert_holds(array, &rest, &format!("swap_remove({i}) on [a, b, c, d]"));
        });
    }
}

#[test]
fn swap_remove_of_the_last_value_leaves_the_others() {
    with_array(['a', 'b'], |array| {
        expect!(array.swap_remove(1), 'b', "swap_remove(1) on [a, b]");
        assert_holds(array, &['a'], "swap_remove(1) on [a, b]");
        expect!(array.swap_remove(0), 'a', "swap_remove(0) on [a]");
        assert_holds(array, &[], "swap_remove(0) on [a]");
        assert!(array.is_empty(), "is_empty after swap_remove(0) on [a]");
    });
}

#[test]
fn insert_panics_when_index_is_out_of_range() {
    for i in [4, 5, usize::MAX] {
        assert_refuses(3, i, &format!("insert({i}, 'x')"), |a| a.insert(i, 'x'));
    }
    assert_refuses(0, 1, "insert(1, 'x')", |a| a.insert(1, 'x'));
    assert_refuses(4, 5, "insert(5, 'x')", |a| a.insert(5, 'x'));
}

#[test]
fn remove_panics_when_index_is_out_of_range() {
    for i in [3, 4, usize::MAX] {
        assert_refuses(3, i, &format!("remove({i})"), |a| a.remove(i));
    }
    assert_refuses(1, 1, "remove(1)", |a| a.remove(1));
}

#[test]
fn swap_remove_panics_when_index_is_out_of_range() {
    for i in [3, 4, usize::MAX] {
        assert_refuses(3, i, &format!("swap_remove({i})"), |a| a.swap_remove(i));
    }
    assert_refuses(1, 1, "swap_remove(1)", |a| a.swap_remove(1));
}

#[test]
fn removing_from_empty_array_panics() {
    assert_refuses(0, 0, "remove(0)", |a| a.remove(0));
    assert_refuses(0, 0, "swap_remove(0)", |a| a.swap_remove(0));
}

#[test]
fn insert_and_remove_shift_only_later_values() {
    for i in 0..40_u64 {
        with_array(0..40, |array| {
            let did = counts(|| array.insert(i as usize, 99)).1;
            expect!(did.buffers, 0, "buffers allocated despite 24 free slots");
            expect!(
                did.moves,
                40 - i + 1,
                "values put into slots by insert({i}, _) at length 40"
            );
        });
        with_array(0..40, |array| {
            let did = counts(|| array.remove(i as usize)).1;
            expect!(did.buffers, 0, "buffers allocated by remove");
            expect!(
                did.moves,
                40 - i - 1,
                "values put into slots by remove({i}) at length 40"
            );
        });
    }
    with_array(0..511, |array| {
        expect!(
            counts(|| array.insert(511, 99)).1.moves,
            1,
            "values put into slots by insert(511, _) at length 511 with one free slot"
        );
        for len in (1..=512).rev() {
            expect!(
                counts(|| array.remove(0)).1.moves,
                len - 1,
                "values put into slots by remove(0) at length {len} with 512 slots"
            );
        }
    });
}

#[test]
fn swap_remove_moves_one_value() {
    for i in 0..40 {
        with_array(0..40, |array| {
            let puts = counts(|| array.swap_remove(i)).1.moves;
            assert!(
                puts <= 1,
                "swap_remove({i}) at length 40 put {puts} values into slots"
            );
        });
    }
    with_array(0..40, |array| {
        for len in (1..=40).rev() {
            let puts = counts(|| array.swap_remove(0)).1.moves;
            assert!(
                puts <= 1,
                "swap_remove(0) at length {len} put {puts} values into slots"
            );
        }
    });
}

#[test]
fn each_value_is_dropped_exactly_once() {
    let did = counts(|| {
        with_array((0..9).map(Counted::new), |array| {
            array.insert(3, Counted::new(100));
            drop(array.remove(5));
            drop(array.swap_remove(1));
            drop(array.swap_remove(7));
        });
    })
    .1;
    expect!(
        (did.created, did.drops),
        (10, 10),
        "values (created, dropped)"
    );
    with_array([], |array| {
        let insert = AssertUnwindSafe(|| array.insert(1, Counted::new(7)));
        expect!(
            counts(|| catch_unwind(insert)).1.drops,
            1,
            "number of times the value passed to an out-of-range insert was dropped"
        );
    });
}

#[test]
fn behaves_like_vec_under_random_operations() {
    cases(300, |rng| {
        with_array([], |array| {
            let (mut model, mut log) = (Vec::new(), Scenario::new("an empty array"));
            for step in 0..rng.size() {
                let len = model.len();
                match rng.weighted(&[5, 2, 2, 1]) {
                    0 => {
                        let i = rng.range(0..=len);
                        log.step(format!("insert({i}, {step})"));
                        no_panic!(array.insert(i, step), "{log}");
                        model.insert(i, step);
                    }
                    1 if len > 0 => {
                        let i = rng.below(len);
                        log.step(format!("remove({i})"));
                        expect!(array.remove(i), model.remove(i), "{log}");
                    }
                    2 if len > 0 => {
                        let i = rng.below(len);
                        log.step(format!("swap_remove({i})"));
                        let expected = model.swap_remove(i);
                        expect!(array.swap_remove(i), expected, "{log}");
                    }
                    _ => {
                        log.step(format!("push({step})"));
                        array.push(step);
                        model.push(step);
                    }
                }
                assert_holds(array, &model, &format!("these steps:\n{log}"));
            }
        });
    });
}

/// Runs `test` on a new array containing `start`, then drops the array. If `test` panics, the array
/// is leaked instead, so that a broken implementation can't panic a second time.
fn with_array<T: std::fmt::Debug>(
    start: impl IntoIterator<Item = T>,
    test: impl FnOnce(&mut DynArray<T>),
) {
    let mut array = ManuallyDrop::new(DynArray::default());
    start.into_iter().for_each(|value| array.push(value));
    test(&mut array);
    drop(ManuallyDrop::into_inner(array));
}

#[track_caller]
fn assert_holds<T: Copy + PartialEq + std::fmt::Debug>(
    array: &DynArray<T>,
    expected: &[T],
    after: &str,
) {
    let got: Vec<_> = (0..array.len()).map(|i| array.get(i).copied()).collect();
    let expected: Vec<_> = expected.iter().copied().map(Some).collect();
    expect!(got, expected, "values after {after}");
    let len = array.len();
    expect!(array.get(len), None, "get({len}) after {after}");
}

/// Checks that `operation` panics via `out_of_range(i)` on an array of `len` values and leaves the
/// array unchanged.
fn assert_refuses<R>(
    len: usize,
    i: usize,
    name: &str,
    operation: impl FnOnce(&mut DynArray<char>) -> R,
) {
    let values = &['a', 'b', 'c', 'd'][..len];
    with_array(values.iter().copied(), |array| {
        let capacity = array.slots.capacity();
        let call = || drop(operation(array));
        let expected = format!("index {i} is out of range for length {len}");
        let message = match catch_unwind(AssertUnwindSafe(call)) {
            Ok(()) => panic!("{name} on an array of length {len} did not panic"),
            Err(payload) => match payload.downcast::<String>() {
                Ok(text) => *text,
                Err(payload) => payload.downcast::<&str>().map_or("", |text| *text).into(),
            },
        };
        expect!(
            message,
            expected,
            "the panic message from {name} at length {len}"
        );
        assert_holds(array, values, &format!("{name} panicked"));
        expect!(
            array.slots.capacity(),
            capacity,
            "the capacity after vs. before {name} panicked at length {len}"
        );
    });
}
