use super::partition;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, large, run, within_counting_reads};
use counted::{Probe, allocations, at_most};
use seeded::Rng;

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

/// Returns what is wrong with a result, if anything.
fn problem<T: Ord + Clone>(
    before: &[T],
    pivot: &T,
    after: &[T],
    got: (usize, usize),
) -> Option<String> {
    let expected = (
        before.iter().filter(|item| *item < pivot).count(),
        before.iter().filter(|item| *item <= pivot).count(),
    );
    let sorted = |items: &[T]| {
        let mut items = items.to_vec();
        items.sort();
        items
    };
    if !after.is_sorted_by_key(|item| item.cmp(pivot)) || sorted(before) != sorted(after) {
        return Some("expected the same elements, grouped as less, equal and greater".into());
    }
    (got != expected).then(|| format!("expected the result {expected:?}, got {got:?}"))
}

fn check(items: &[u8], pivot: u8) {
    let mut after = probes(items.iter().copied());
    let got = run(format_args!("partition({items:?}, {pivot})"), || {
        at_most(1_000, || partition(&mut after, &Probe::new(pivot)))
    });
    let after: Vec<u8> = after.into_iter().map(u8::from).collect();
    if let Some(problem) = problem(items, &pivot, &after, got) {
        panic!("partition({items:?}, {pivot}) left {after:?}: {problem}");
    }
}

#[test]
fn groups_elements_around_pivot() {
    check(&[8, 5, 1, 9, 5, 3], 5);
    check(&[5, 9, 1], 5);
}

#[test]
fn handles_empty_list_and_one_element() {
    check(&[], 5);
    check(&[1], 5);
    check(&[5], 5);
}

#[test]
fn handles_only_smaller_or_equal_elements() {
    check(&[1, 2, 3], 5);
    check(&[5, 5, 5], 5);
}

#[test]
fn handles_only_greater_elements() {
    check(&[7, 8, 9], 5);
}

#[test]
fn pivot_may_be_missing() {
    check(&[9, 1, 8, 2], 5);
}

#[test]
fn handles_all_short_lists() {
    for list in lists(7, &[1, 2, 3]) {
        check(&list, 2);
    }
}

#[test]
fn uses_linear_time_and_constant_space() {
    large(
        "20,000 random numbers below 1,000 with a pivot of 500",
        || {
            let before = probes(Rng::new(1).vec(20_000, |rng| rng.below(1_000)));
            let (mut after, pivot) = (before.clone(), Probe::new(500));
            let got =
                within_counting_reads(40_016, || allocating(0, || partition(&mut after, &pivot)));
            if let Some(problem) = problem(&before, &pivot, &after, got) {
                panic!("{problem}");
            }
        },
    );
}

#[test]
fn uses_few_comparisons_when_one_group_has_everything() {
    for value in [0, 1, 2] {
        large(
            &format!("20,000 copies of {value} with a pivot of 1"),
            move || {
                let before = probes(vec![value; 20_000]);
                let (mut after, pivot) = (before.clone(), Probe::new(1));
                let got = within_counting_reads(40_016, || {
                    allocating(0, || partition(&mut after, &pivot))
                });
                if let Some(problem) = problem(&before, &pivot, &after, got) {
                    panic!("{problem}");
                }
            },
        );
    }
}

#[test]
fn does_not_shift_elements() {
    grows(LINEAR, 2_000, 256_000, "elements", |trial| {
        let third = trial.size / 3;
        let mut items = [2_u64, 1, 0].repeat(third);
        let starts = trial.time("2, 1, 0, 2, 1, 0, ... with a pivot of 1", || {
            partition(&mut items, &1)
        });
        equal(starts, (third, 2 * third));
    });
}
