use super::{List, ListNode, merge_many};
use counted::problem::bounded::{expect, large};
use counted::{Probe, allocations, small_stack};
use seeded::cases;
use std::cmp::Ordering;
use std::fmt::Debug;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn merges_in_ascending_order() {
    check(&[vec![1, 5], vec![2, 3], vec![4]]);
}

#[test]
fn handles_empty_lists() {
    check(&[]);
    check(&[vec![]]);
    check(&[vec![2], vec![], vec![1]]);
    check(&[vec![1, 2]]);
}

#[test]
fn equal_items_keep_their_order() {
    check(&[vec![1, 1], vec![1], vec![0, 1]]);
    for (count, steps) in [(256, 50 * 768), (301, u64::MAX)] {
        large(
            &format!("{count} lists of 0 -> 1 -> 1, as (item, list, index)"),
            steps,
            move || {
                let keys = vec![vec![0, 1, 1]; count];
                equal_lists(items(merge_many(linked(&keys))), sorted(&keys));
            },
        );
    }
}

#[test]
fn random_cases_match_stable_sort() {
    cases(500, |rng| {
        check(&rng.vec(1 + rng.size() / 15, |rng| {
            let n = rng.below(4);
            let mut keys = rng.vec(n, |rng| rng.below(5));
            keys.sort();
            keys
        }))
    });
}

#[test]
fn many_lists_take_few_comparisons_and_little_memory() {
    large("256 lists of 100 nodes", 50 * 25_600, || {
        let keys: Vec<Vec<usize>> = (0..256)
            .map(|source| (0..100).map(|i| i * 256 + source * 77 % 256).collect())
            .collect();
        let chains = linked(&keys);
        let (merged, did) = allocations(|| in_memory(65_536, || merge_many(chains)));
        assert!(
            did.calls <= 2_000,
            "expected at most 2,000 allocations, got {}",
            did.calls
        );
        equal_lists(items(merged), sorted(&keys));
    });
}

#[test]
fn very_long_lists_need_no_recursion() {
    // Test short lists first, because a panic would drop the long ones, and dropping is recursive.
    check(&[vec![0, 1], vec![0, 1]]);
    let keys = [Vec::from_iter(0..10_000), Vec::from_iter(0..10_000)];
    equal_lists(
        small_stack(128, || items(merge_many(linked(&keys)))),
        sorted(&keys),
    );
    let keys = [vec![1], Vec::from_iter(0..10_000), vec![0]];
    equal_lists(
        small_stack(128, || items(merge_many(linked(&keys)))),
        sorted(&keys),
    );
}

#[track_caller]
fn equal_lists<T: PartialEq + Debug>(got: Vec<T>, expected: Vec<T>) {
    for at in 0..got.len().max(expected.len()) {
        let (got, expected) = (got.get(at), expected.get(at));
        assert!(
            got == expected,
            "index {at}: expected {expected:?}, got {got:?}"
        );
    }
}

#[track_caller]
fn in_memory<T>(bytes: u64, call: impl FnOnce() -> T) -> T {
    let (got, did) = allocations(call);
    assert!(
        did.peak <= bytes,
        "expected peak heap usage of at most {bytes} bytes, got {}",
        did.peak
    );
    got
}

/// A key, plus the list and index it came from. Only the key is compared.
#[derive(Debug)]
struct Item(Probe<usize>, usize, usize);

impl Ord for Item {
    fn cmp(&self, other: &Self) -> Ordering {
        self.0.cmp(&other.0)
    }
}

impl PartialOrd for Item {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Item {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0
    }
}

impl Eq for Item {}

fn linked(keys: &[Vec<usize>]) -> Vec<List<Item>> {
    keys.iter()
        .enumerate()
        .map(|(source, keys)| {
            keys.iter().enumerate().rfold(None, |next, (at, &key)| {
                Some(Box::new(ListNode {
                    value: Item(Probe::new(key), source, at),
                    next,
                }))
            })
        })
        .collect()
}

fn items(mut rest: List<Item>) -> Vec<(usize, usize, usize)> {
    let mut all = Vec::new();
    while let Some(n) = rest {
        all.push((*n.value.0.inner(), n.value.1, n.value.2));
        rest = n.next;
    }
    all
}

fn sorted(keys: &[Vec<usize>]) -> Vec<(usize, usize, usize)> {
    let mut all: Vec<_> = linked(keys).into_iter().flat_map(items).collect();
    all.sort();
    all
}

fn check(keys: &[Vec<usize>]) {
    expect(
        format_args!("merging {keys:?}, as (item, list, index)"),
        sorted(keys),
        || items(merge_many(linked(keys))),
    );
}
