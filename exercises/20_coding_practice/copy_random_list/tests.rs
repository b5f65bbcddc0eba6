use super::{Node, copy_list};
use counted::Arena;
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, same_items};
use counted::{at_most, big_stack, counts};
use seeded::{Rng, cases};
use std::collections::HashMap;

const UNRELATED: Node = Node {
    value: -1,
    next: None,
    random: None,
};

/// A node's value and the position in the list that its `random` points to.
type Entry = (i32, Option<usize>);

fn arena_of(len: usize) -> Arena<Node> {
    let mut arena = Arena::new();
    for _ in 0..len {
        arena.add(UNRELATED);
    }
    arena
}

/// Copies a list that is scattered among `others` unrelated nodes, and describes the copy.
fn copy(
    entries: &[Entry],
    others: usize,
    answer: impl FnOnce(&Arena<Node>, Option<usize>, &mut Arena<Node>) -> Option<usize>,
) -> Vec<Entry> {
    let len = entries.len();
    let mut ids = Vec::from_iter(0..len + others);
    Rng::new(7).shuffle(&mut ids);
    ids.truncate(len);
    let (mut source, mut target) = (arena_of(len + others), arena_of(3));
    for (i, &(value, random)) in entries.iter().enumerate() {
        source[ids[i]] = Node {
            value,
            next: ids.get(i + 1).copied(),
            random: random.map(|at| ids[at]),
        };
    }
    let limit = 16 * len as u64;
    let (head, did) = counts(|| {
        at_most(4 * limit + 1_000, || {
            answer(&source, ids.first().copied(), &mut target)
        })
    });
    assert!(
        target.len() == len + 3,
        "expected {len} new nodes in `target`, got {}",
        target.len() as i64 - 3
    );
    assert!(
        (0..3).all(|id| target.peek(id) == Some(&UNRELATED)),
        "an existing node of `target` was changed"
    );
    let copies: Vec<usize> = std::iter::successors(head, |&id| target[id].next)
        .take(len + 1)
        .collect();
    let positions: HashMap<usize, usize> = copies.iter().copied().zip(0..).collect();
    let position = |id| {
        *positions
            .get(&id)
            .expect("a `random` pointer leads outside the copy")
    };
    assert!(
        did.reads <= limit,
        "expected at most {limit} node accesses, got {}",
        did.reads
    );
    copies
        .iter()
        .map(|&id| (target[id].value, target[id].random.map(position)))
        .collect()
}

fn check(entries: &[Entry], others: usize) {
    expect(
        format_args!("(value, position of random) = {entries:?}, {others} unrelated nodes"),
        entries.to_vec(),
        || copy(entries, others, copy_list),
    );
}

#[test]
fn solves_the_example() {
    let entries = [(7, None), (8, Some(2)), (9, Some(0))];
    expect(
        format_args!("copying {entries:?}, as (value, index of random)"),
        vec![(7, None), (8, Some(2)), (9, Some(0))],
        || copy(&entries, 0, copy_list),
    );
}

#[test]
fn copies_values_in_order() {
    check(&[], 0);
    check(&[(4, None), (5, None), (6, None)], 0);
}

#[test]
fn translates_random_pointers() {
    check(&[(4, Some(2)), (5, Some(1)), (6, Some(0))], 0);
}

#[test]
fn handles_duplicate_values() {
    check(&[(4, Some(1)), (4, Some(2)), (4, Some(0))], 0);
}

#[test]
fn ignores_unrelated_nodes() {
    check(&[(4, None), (5, None)], 3);
    check(&[], 3);
}

#[test]
fn copies_random_lists() {
    cases(200, |rng| {
        let len = rng.below(9);
        let entries = rng.vec(len, |rng| {
            (rng.range(0..3), rng.chance(0.8).then(|| rng.below(len)))
        });
        check(&entries, rng.below(4));
    });
}

#[test]
fn uses_linear_time() {
    grows(LINEAR, 256, 32_000, "nodes", |trial| {
        let last = trial.size - 1;
        let entries: Vec<Entry> = (0..=last).map(|i| (i as i32, Some(last - i))).collect();
        let input = "each node points to its mirror position";

        let copied = copy(&entries, 0, |source, head, target| {
            trial.time(input, || copy_list(source, head, target))
        });
        same_items(&copied, &entries);
    });
}
