use super::KthLargest;
use counted::{Counted, counts, expect};
use seeded::Rng;
use std::num::NonZeroUsize;

fn kth<T: Ord + std::fmt::Debug>(k: usize) -> KthLargest<T> {
    KthLargest::new(NonZeroUsize::new(k).expect("k is at least 1"))
}

/// Pushes each item and checks the result against sorting everything pushed so far.
#[track_caller]
fn check(k: usize, items: &[u32]) {
    let mut stream = kth(k);
    for (i, &item) in items.iter().enumerate() {
        let mut sorted = items[..=i].to_vec();
        sorted.sort();
        let expected = (k <= sorted.len()).then(|| sorted[sorted.len() - k]);
        expect!(
            stream.push(Counted::new(item)).map(|item| *item.inner()),
            expected,
            "k = {k}, after pushing {:?}: the result of push({item})",
            &items[..i]
        );
    }
}

#[test]
fn reports_the_second_largest_so_far() {
    let mut stream = kth(2);
    let results = [5, 9, 7, 9].map(|item| stream.push(item).copied());
    expect!(
        results,
        [None, Some(5), Some(7), Some(9)],
        "k = 2, pushing 5, 9, 7 and 9"
    );
}

#[test]
fn with_k_1_the_answer_is_the_largest() {
    check(1, &[5, 3, 9, 7]);
}

#[test]
fn returns_kth_largest() {
    check(2, &[5, 9, 7, 8]);
    check(3, &[1, 2, 3, 4, 5, 6]);
    check(3, &[6, 5, 4, 3, 2, 1]);
}

#[test]
fn returns_none_before_k_items() {
    check(3, &[8, 9]);
    check(4, &[1, 2, 3, 4]);
}

#[test]
fn duplicates_count_separately() {
    check(2, &[5, 9, 7, 9]);
    check(3, &[4, 4, 4, 4, 5, 5]);
}

#[test]
fn random_streams_match_sorting() {
    seeded::cases(300, |rng| {
        let k = rng.range(1..=6);
        check(k, &rng.vec(60, |rng| rng.range(0..8)));
    });
}

/// Returns named streams of `n` items.
fn streams(n: u32) -> [(&'static str, Vec<u32>); 4] {
    let mut shuffled: Vec<u32> = (0..n).collect();
    Rng::new(1).shuffle(&mut shuffled);
    [
        ("rising", (0..n).collect()),
        ("falling", (0..n).rev().collect()),
        ("shuffled", shuffled),
        ("equal", vec![7; n as usize]),
    ]
}

#[test]
fn keeps_at_most_k_plus_one_items() {
    for (order, items) in streams(2_000) {
        let (mut stream, mut alive) = (kth(100), 0);
        for (i, &item) in items.iter().enumerate() {
            let (_, did) = counts(|| stream.push(Counted::new(item)).is_some());
            alive += did.alive();
            assert!(
                alive <= 101,
                "k = 100, {} {order} items: {alive} are alive, but the limit is 101",
                i + 1
            );
        }
    }
}

#[test]
fn a_push_makes_few_comparisons() {
    for (order, items) in streams(5_000) {
        let mut stream = kth(1_000);
        let mut comparisons = 0;
        for (&item, pushes) in items.iter().zip(1..) {
            let (answers, did) = counts(|| stream.push(Counted::new(item)).is_some());
            expect!(
                answers,
                pushes >= 1_000,
                "k = 1,000, {pushes} {order} items: whether there is an answer"
            );
            comparisons += did.comparisons;
            // An occasional push may be expensive, so the first thousand share one budget.
            assert!(
                comparisons <= 40 * pushes.max(1_000),
                "k = 1,000, {order} items: {comparisons} comparisons in {pushes} pushes, but \
                 the limit is 40 per push"
            );
        }
    }
}
