use super::kth_largest;
use counted::problem::{equal, expect, large, within_counting_reads};
use counted::{Probe, at_most, big_stack};
use seeded::Rng;

const LEN: usize = 20_000;

#[test]
fn solves_the_example() {
    let mut items = probes([7, 2, 9, 7, 4]);
    let mut rng = Rng::new(1);
    expect(
        format_args!("kth_largest([7, 2, 9, 7, 4], 4)"),
        Some(4),
        || {
            at_most(10_000, || {
                kth_largest(&mut items, 4, |n| rng.below(n)).map(|item| *item.inner())
            })
        },
    );
}

#[test]
fn counts_from_the_largest() {
    for k in 1..=4 {
        check(&[20, 40, 10, 30], k);
    }
}

#[test]
fn duplicates_count_separately() {
    for k in 2..=4 {
        check(&[7, 2, 9, 7, 4], k);
    }
}

#[test]
fn out_of_range_returns_none() {
    check(&[1, 2], 0);
    check(&[1, 2], 3);
    check(&[], 1);
}

#[test]
fn short_lists_match_sorting() {
    for list in lists(6, &[1, 2, 3]) {
        for k in 1..=list.len() {
            check(&list, k);
        }
    }
}

#[test]
fn is_linear_on_shuffled_input() {
    let mut items = Vec::from_iter(0..LEN);
    Rng::new(9).shuffle(&mut items);
    check_cost("shuffled", items);
}

#[test]
fn is_linear_on_ordered_input() {
    check_cost("ascending", (0..LEN).collect());
    check_cost("descending", (0..LEN).rev().collect());
    check_cost(
        "ascending and then descending",
        (0..LEN).map(|i| i.min(LEN - i)).collect(),
    );
}

#[test]
fn is_linear_on_equal_elements() {
    check_cost("equal", vec![7; LEN]);
}

/// Returns all lists of up to `max_len` of these values, shortest first.
fn lists<T: Copy>(max_len: u32, values: &[T]) -> Vec<Vec<T>> {
    let base = values.len();
    let mut all = Vec::new();
    for len in 0..=max_len {
        for code in 0..base.pow(len) {
            all.push(
                (0..len)
                    .map(|i| values[code / base.pow(i) % base])
                    .collect(),
            );
        }
    }
    all
}

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

fn check(items: &[usize], k: usize) {
    let mut sorted = items.to_vec();
    sorted.sort_unstable_by(|a, b| b.cmp(a));
    let expected = k.checked_sub(1).and_then(|i| sorted.get(i)).copied();
    let (mut items_copy, mut rng) = (probes(items.iter().copied()), Rng::new(1));
    expect(
        format_args!("kth_largest({items:?}, {k})"),
        expected,
        || {
            at_most(10_000, || {
                kth_largest(&mut items_copy, k, |n| rng.below(n)).map(|item| *item.inner())
            })
        },
    );
}

fn check_cost(what: &str, items: Vec<usize>) {
    large(&format!("four runs on 20,000 {what} elements"), move || {
        let mut sorted = items.clone();
        sorted.sort_unstable();
        big_stack(|| {
            within_counting_reads(4 * 14 * LEN as u64, || {
                for (k, seed) in [LEN / 10, LEN / 3, LEN / 2, LEN - 100].into_iter().zip(1..) {
                    let (mut items, mut rng) = (probes(items.iter().copied()), Rng::new(seed));
                    let got =
                        kth_largest(&mut items, k, |n| rng.below(n)).map(|item| *item.inner());
                    equal(got, Some(sorted[LEN - k]));
                }
            })
        });
    });
}
