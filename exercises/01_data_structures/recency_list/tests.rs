use super::RecencyList;
use counted::{Scenario, allocations, at_most, counts, expect, no_panic};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn a_slot_holds_its_value() {
    let (list, slots) = list_of(['a', 'b', 'c']);
    expect!(
        slots.map(|slot| list.get(slot).copied()),
        [Some('a'), Some('b'), Some('c')],
        "get on the slots {slots:?}, which pushing a, b and c returned"
    );
}

#[test]
fn pushed_values_come_newest_first() {
    let (list, _) = list_of(['a', 'b', 'c']);
    expect!(
        newest_first(&list, 3),
        ['c', 'b', 'a'],
        "after pushing a, b, c"
    );
    let (list, _) = list_of([]);
    expect!(newest_first(&list, 0), [], "iterating over an empty list");
}

#[test]
fn the_only_value_is_the_oldest() {
    let (mut list, _) = list_of(['a']);
    expect!(list.pop_oldest(), Some('a'), "pushed a, popped");
    assert_values(&list, "", "pushed a, popped");
    expect!(list.pop_oldest(), None, "popped from an empty list");
}

#[test]
fn the_oldest_is_popped_first() {
    let (list, _) = list_of(['a', 'b', 'c']);
    assert_popped(list, "abc", "after pushing a, b, c");
}

#[test]
fn an_emptied_list_can_be_used_again() {
    let (mut list, _) = list_of(['a', 'b']);
    list.pop_oldest();
    list.pop_oldest();
    list.push('c');
    list.push('d');
    assert_values(&list, "dc", "pushed a and b, popped twice, pushed c and d");
}

#[test]
fn a_touched_value_is_the_newest() {
    let values = ['a', 'b', 'c', 'd'];
    for (i, expected) in ["adcb", "bdca", "cdba", "dcba"].into_iter().enumerate() {
        let (mut list, slots) = list_of(values);
        let what = format!("pushed a, b, c, d, touched {}", values[i]);
        assert!(
            list.touch(slots[i]),
            "{what}: touch returned false for a slot that is in use"
        );
        expect!(
            list.get(slots[i]),
            Some(&values[i]),
            "{what}: the value in its slot"
        );
        assert_values(&list, expected, &what);
    }
    let (mut list, [slot]) = list_of(['a']);
    list.touch(slot);
    assert_values(&list, "a", "pushed a, touched it");
}

#[test]
fn after_a_touch_the_oldest_is_still_popped_first() {
    let values = ['a', 'b', 'c', 'd'];
    for (i, expected) in ["bcda", "acdb", "abdc", "abcd"].into_iter().enumerate() {
        let (mut list, slots) = list_of(values);
        list.touch(slots[i]);
        assert_popped(
            list,
            expected,
            &format!("pushed a, b, c, d, touched {}", values[i]),
        );
    }
}

#[test]
fn removes_value_at_any_position() {
    let values = ['a', 'b', 'c', 'd'];
    for (i, expected) in ["dcb", "dca", "dba", "cba"].into_iter().enumerate() {
        let (mut list, slots) = list_of(values);
        let what = format!("pushed a, b, c, d, removed {}", values[i]);
        expect!(
            list.remove(slots[i]),
            Some(values[i]),
            "{what}: the result of remove"
        );
        assert_values(&list, expected, &what);
    }
    let (mut list, [slot]) = list_of(['a']);
    expect!(list.remove(slot), Some('a'), "pushed a, removed it");
    assert_values(&list, "", "pushed a, removed it");
}

#[test]
fn after_a_removal_the_oldest_is_still_popped_first() {
    let values = ['a', 'b', 'c', 'd'];
    for (i, expected) in ["bcd", "acd", "abd", "abc"].into_iter().enumerate() {
        let (mut list, slots) = list_of(values);
        list.remove(slots[i]);
        assert_popped(
            list,
            expected,
            &format!("pushed a, b, c, d, removed {}", values[i]),
        );
    }
}

#[test]
fn a_touched_value_can_be_moved_again() {
    let (mut list, [a, b, _]) = list_of(['a', 'b', 'c']);
    list.touch(a);
    list.touch(b);
    list.touch(a);
    let what = "pushed a, b, c, touched a, b, a";
    assert_values(&list, "abc", what);
    list.remove(a);
    assert_values(&list, "bc", &format!("{what}, removed a"));
    assert_popped(list, "cb", &format!("{what}, removed a"));
}

#[test]
fn rejects_slot_without_a_value() {
    let (mut list, [a, b, c]) = list_of(['a', 'b', 'c']);
    list.remove(b);
    let what = "pushed a, b, c, removed b";
    expect!(list.get(b), None, "{what}: get on b's slot");
    assert!(!list.touch(b), "{what}: touch on b's slot");
    expect!(list.remove(b), None, "{what}: removed b again");
    let unknown = a.max(b).max(c) + 1;
    assert!(
        !list.touch(unknown),
        "{what}: touch on slot {unknown}, which was never allocated"
    );
    expect!(
        list.remove(unknown),
        None,
        "{what}: remove on slot {unknown}, which was never allocated"
    );
    assert_values(
        &list,
        "ca",
        "pushed a, b, c, removed b, then tried slots that hold no value",
    );
    for slot in [256, 65_536, usize::MAX / 2 + 1, usize::MAX] {
        expect!(
            (list.touch(slot), list.remove(slot)),
            (false, None),
            "{what}: touch and remove on slot {slot}, which was never allocated"
        );
    }
}

#[test]
fn freed_slots_are_reused() {
    let mut list = RecencyList::with_capacity(0);
    let mut pushed: Vec<usize> = (0..5).map(|i| list.push(i)).collect();
    let mut slots = std::collections::BTreeSet::from_iter(pushed.clone());
    for i in 0..50 {
        // The oldest value is removed by either method, and the others by `remove`.
        let freed = pushed.remove(i % 5);
        if i % 10 == 0 {
            list.pop_oldest();
        } else {
            list.remove(freed);
        }
        pushed.push(list.push(i));
        slots.insert(pushed[4]);
    }
    assert!(
        slots.len() <= 5,
        "a list of at most 5 values used {} slots: {slots:?}",
        slots.len()
    );
    for capacity in [0, 4, 5_000] {
        let mut list = RecencyList::with_capacity(capacity);
        let mut slots = std::collections::BTreeSet::new();
        for _ in 0..2 {
            let pushed: Vec<usize> = (0..1_100).map(|i| list.push(i)).collect();
            pushed.iter().for_each(|&slot| _ = list.remove(slot));
            slots.extend(pushed);
        }
        expect!(
            slots.len(),
            1_100,
            "slots used after filling with_capacity({capacity}) with 1,100 values and emptying it, twice"
        );
    }
}

#[test]
fn slot_removed_twice_is_reused_only_once() {
    let (mut list, [a]) = list_of(['a']);
    list.remove(a);
    list.remove(a);
    let (b, c) = (list.push('b'), list.push('c'));
    let what = "pushed a, removed its slot twice, pushed b and c";
    assert_ne!(b, c, "{what}: b and c have the same slot");
    assert_values(&list, "cb", what);
}

#[test]
fn random_operations_match_reference_list() {
    seeded::cases(600, |rng| {
        let mut list = RecencyList::with_capacity(0);
        // The values with their slots, newest first.
        let mut model: Vec<(usize, u32)> = Vec::new();
        let mut done = Scenario::new("an empty list");
        for value in 0..rng.size() as u32 {
            let slot = rng.below(model.len() + 3);
            let at = model.iter().position(|entry| entry.0 == slot);
            match rng.weighted(&[5, 5, 3, 1]) {
                0 => {
                    let slot = no_panic!(list.push(value), "{done}\npush({value})");
                    done.step(format!("push({value}) = {slot}"));
                    let taken = model.iter().any(|entry| entry.0 == slot);
                    assert!(!taken, "{done}\nthis slot already holds a value");
                    model.insert(0, (slot, value));
                }
                1 => {
                    done.step(format!("touch({slot})"));
                    expect!(list.touch(slot), at.is_some(), "{done}");
                    if let Some(at) = at {
                        model[..=at].rotate_right(1);
                    }
                }
                2 => {
                    done.step(format!("remove({slot})"));
                    let expected = at.map(|at| model.remove(at).1);
                    expect!(list.remove(slot), expected, "{done}");
                }
                _ => {
                    done.step("pop_oldest()");
                    let expected = model.pop().map(|entry| entry.1);
                    expect!(list.pop_oldest(), expected, "{done}");
                }
            }
            let expected: Vec<u32> = model.iter().map(|entry| entry.1).collect();
            expect!(
                newest_first(&list, expected.len()),
                expected,
                "{done}\nthe list, newest first"
            );
            for &(slot, value) in &model {
                expect!(list.get(slot), Some(&value), "{done}\nget({slot})");
            }
        }
        while let Some((_, expected)) = model.pop() {
            done.step("pop_oldest()");
            expect!(list.pop_oldest(), Some(expected), "{done}");
        }
        expect!(list.pop_oldest(), None, "{done}\npop_oldest()");
    });
}

#[test]
fn operations_take_constant_time() {
    const N: usize = 1_000;
    let mut rng = seeded::Rng::new(3);
    let mut list = RecencyList::with_capacity(0);
    let mut slots: Vec<usize> = (0..N).map(|i| list.push(i)).collect();
    // Free half of the slots, so that a scan of the free list would be detected too.
    slots.drain(N / 2..).for_each(|slot| _ = list.remove(slot));
    rng.shuffle(&mut slots);
    for name in ["touch", "remove", "push", "pop_oldest", "get"] {
        let work = || {
            for (i, &slot) in slots[..200].iter().enumerate() {
                match name {
                    "touch" => _ = list.touch(slot),
                    "remove" => _ = list.remove(slot),
                    "push" => _ = list.push(i),
                    "pop_oldest" => _ = list.pop_oldest(),
                    _ => _ = list.get(slot),
                }
            }
        };
        let looks = counts(|| at_most(1_000_000, work)).1.reads;
        assert!(
            looks <= 200 * 20,
            "200 calls to {name} on a list with 300 to 500 values and as many free slots made \
             {looks} accesses to nodes and free slots, but the limit is {}. Are you searching \
             for something?",
            200 * 20
        );
        assert!(
            looks >= 200,
            "200 calls to {name} made only {looks} counted accesses; `nodes` should be a `CountedVec`"
        );
    }
    let mut list = RecencyList::with_capacity(0);
    let mut slots = Vec::new();
    for name in [
        "push without a free slot",
        "next of iter",
        "remove of the newest",
        "touch of a free slot",
        "remove of a free slot",
    ] {
        let work = || match name {
            "push without a free slot" => slots.extend((0..N).map(|i| list.push(i))),
            "next of iter" => expect!(
                newest_first(&list, N).len(),
                N,
                "number of values yielded by iter"
            ),
            "remove of the newest" => slots.iter().rev().for_each(|&slot| _ = list.remove(slot)),
            "touch of a free slot" => slots.iter().for_each(|&slot| _ = list.touch(slot)),
            _ => slots.iter().for_each(|&slot| _ = list.remove(slot)),
        };
        let looks = counts(|| at_most(2_000_000, work)).1.reads;
        assert!(
            looks <= 20_000,
            "{N} operations ({name}) made {looks} accesses to nodes and free slots; the limit \
             is 20000"
        );
    }
}

#[test]
fn a_list_that_does_not_grow_does_not_allocate() {
    let mut list = RecencyList::with_capacity(0);
    let mut slots: Vec<usize> = (0..100).map(|i| list.push(i)).collect();
    // Free every slot once, so that the free list has also reached its full size.
    slots.iter().for_each(|&slot| _ = list.remove(slot));
    slots = (0..100).map(|i| list.push(i)).collect();
    let (_, heap) = allocations(|| {
        for i in 0..5_000 {
            list.touch(slots[i % 100]);
            list.remove(slots[i % 100]);
            slots[i % 100] = list.push(i);
        }
    });
    assert!(
        heap.calls <= 5,
        "touching, removing and replacing an entry 5,000 times in a list of 100 made {} allocations",
        heap.calls
    );
}

/// Pushes the values in order and returns the list and their slots.
fn list_of<const N: usize>(values: [char; N]) -> (RecencyList<char>, [usize; N]) {
    let mut list = RecencyList::with_capacity(0);
    let slots = values.map(|value| list.push(value));
    (list, slots)
}

/// Checks that `iter` yields the expected values, newest first.
#[track_caller]
fn assert_values(list: &RecencyList<char>, expected: &str, what: &str) {
    expect!(
        String::from_iter(newest_first(list, expected.len())),
        expected,
        "{what}\nthe list, newest first"
    );
}

/// Empties the list with `pop_oldest` and checks the values it returns.
#[track_caller]
fn assert_popped(mut list: RecencyList<char>, expected: &str, what: &str) {
    let popped: String = (0..=expected.len())
        .filter_map(|_| list.pop_oldest())
        .collect();
    expect!(
        popped,
        expected,
        "{what}\nthe results of `pop_oldest` until the list is empty"
    );
}

/// Collects the values from `iter`, stopping at one more than expected in case the links form a
/// cycle.
fn newest_first<T: Copy + std::fmt::Debug>(list: &RecencyList<T>, expected: usize) -> Vec<T> {
    list.iter().take(expected + 1).copied().collect()
}
