use super::RandomizedSet;
use Op::{Insert, Remove};
use counted::Probe;
use counted::growth::{CONSTANT_PER_CALL, grows};
use counted::problem::{equal, expect, within};
use seeded::cases;
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug)]
enum Op {
    Insert(u8),
    Remove(u8),
}

/// Returns the items that `get_random` selects for the numbers in `0..len`, sorted.
fn selectable(set: &RandomizedSet<u8>, len: usize) -> Vec<Option<u8>> {
    let select = |number| {
        set.get_random(|n| {
            assert!(
                n == len,
                "expected random_below({len}), got random_below({n})"
            );
            number
        })
        .copied()
    };
    let mut items: Vec<_> = (0..len).map(select).collect();
    items.sort_unstable();
    items
}

fn check(ops: &[Op]) {
    let mut set = RandomizedSet::new();
    let mut model = BTreeSet::new();
    for (i, op) in ops.iter().enumerate() {
        let done = &ops[..=i];
        match *op {
            Insert(item) => expect(
                format_args!("the last of {done:?}"),
                model.insert(item),
                || set.insert(item),
            ),
            Remove(item) => expect(
                format_args!("the last of {done:?}"),
                model.remove(&item),
                || set.remove(&item),
            ),
        }
        let expected = model.iter().copied().map(Some).collect();
        expect(
            format_args!("all results of get_random after {done:?}"),
            expected,
            || selectable(&set, model.len()),
        );
    }
}

#[test]
fn empty_set_has_no_random_item() {
    let mut set = RandomizedSet::new();
    let unused = |n| panic!("random_below({n}) was called for an empty set");
    expect(format_args!("get_random on a new set"), None, || {
        set.get_random(unused)
    });
    set.insert(1);
    set.remove(&1);
    expect(
        format_args!("get_random after removing the only item"),
        None,
        || set.get_random(unused),
    );
}

#[test]
fn insert_ignores_duplicates() {
    check(&[Insert(1), Insert(2), Insert(1)]);
}

#[test]
fn remove_reports_missing_item() {
    check(&[Remove(1), Insert(2), Remove(1)]);
}

#[test]
fn removes_newest_item() {
    check(&[Insert(1), Insert(2), Remove(2), Insert(2)]);
    check(&[Insert(1), Remove(1), Remove(1)]);
}

#[test]
fn removes_older_items() {
    check(&[Insert(1), Insert(2), Insert(3), Remove(1), Remove(3)]);
}

#[test]
fn random_operations_match_model() {
    cases(200, |rng| {
        check(&rng.vec(2 + rng.size() / 2, |rng| {
            let item = rng.range(0..8);
            if rng.chance(0.6) {
                Insert(item)
            } else {
                Remove(item)
            }
        }))
    });
}

#[test]
fn operations_take_constant_time() {
    grows(CONSTANT_PER_CALL, 160, 20_000, "items", |trial| {
        let size = trial.size;
        let limit = 24 * size as u64;
        let mut set = RandomizedSet::new();

        trial.time("insert every item", || {
            within(limit, || {
                for item in 0..size {
                    equal(set.insert(Probe::new(item)), true);
                }
            })
        });
        trial.time("call get_random once for each item", || {
            within(limit, || {
                for i in 0..size {
                    equal(set.get_random(|n| i % n).is_some(), true);
                }
            })
        });
        trial.time("remove the middle half of the items", || {
            within(limit / 2, || {
                for item in size / 4..size / 4 + size / 2 {
                    equal(set.remove(&Probe::new(item)), true);
                }
            })
        });
    });
}
