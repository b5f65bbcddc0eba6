use super::{List, ListNode, merge_many};
use counted::Probe;
use counted::problem::bounded::{expect, large};
use counted::problem::same_items;
use seeded::cases;

#[test]
fn merges_in_ascending_order() {
    let lists = [vec![1, 5], vec![2, 3], vec![4]];
    expect(
        format_args!("merging {lists:?}"),
        vec![1, 2, 3, 4, 5],
        || merge(&lists),
    );
}

#[test]
fn handles_empty_lists() {
    check(&[]);
    check(&[vec![]]);
    check(&[vec![2], vec![], vec![1]]);
    check(&[vec![1, 2]]);
}

#[test]
fn keeps_duplicates() {
    check(&[vec![1, 1], vec![1], vec![0, 1]]);
    check_large("256 lists of 0 -> 1 -> 1", vec![vec![0, 1, 1]; 256]);
    check_large("77 lists of 0 -> 1 -> 1", vec![vec![0, 1, 1]; 77]);
}

#[test]
fn random_cases_match_sorting() {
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
fn many_lists_take_few_comparisons() {
    let lists = (0..256)
        .map(|source| (0..100).map(|i| i * 256 + source * 77 % 256).collect())
        .collect();
    check_large("256 lists of 100 nodes", lists);
}

#[test]
fn merges_long_lists() {
    let long = Vec::from_iter(0..10_000);
    check_large("two lists of 10,000 nodes", vec![long.clone(); 2]);
    check_large(
        "a list of 10,000 nodes between two single nodes",
        vec![vec![1], long, vec![0]],
    );
}

fn linked(values: &[usize]) -> List<Probe<usize>> {
    values.iter().rfold(None, |next, &value| {
        let value = Probe::new(value);
        Some(Box::new(ListNode { value, next }))
    })
}

/// Calls `merge_many`, and returns the values of the merged list.
fn merge(lists: &[Vec<usize>]) -> Vec<usize> {
    let mut rest = merge_many(lists.iter().map(|values| linked(values)).collect());
    let mut values = Vec::new();
    while let Some(node) = rest {
        values.push(*node.value.inner());
        rest = node.next;
    }
    values
}

fn sorted(lists: &[Vec<usize>]) -> Vec<usize> {
    let mut values = lists.concat();
    values.sort_unstable();
    values
}

fn check(lists: &[Vec<usize>]) {
    expect(format_args!("merging {lists:?}"), sorted(lists), || {
        merge(lists)
    });
}

/// Checks the result, and allows 50 comparisons per node.
#[track_caller]
fn check_large(input: &str, lists: Vec<Vec<usize>>) {
    let expected = sorted(&lists);
    large(input, 50 * expected.len() as u64, move || {
        same_items(&merge(&lists), &expected)
    });
}
