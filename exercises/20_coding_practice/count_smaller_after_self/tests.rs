use super::count_smaller;
use counted::Probe;
use counted::growth::{N_LOG_N, grows};
use counted::problem::{expect, large, same_items, within_counting_reads};
use seeded::Rng;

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

fn brute_force(items: &[usize]) -> Vec<usize> {
    (0..items.len())
        .map(|i| items[i..].iter().filter(|&&later| later < items[i]).count())
        .collect()
}

fn check(items: &[usize]) {
    expect(
        format_args!("count_smaller({items:?})"),
        brute_force(items),
        || count_smaller(items),
    );
}

#[test]
fn handles_empty_list_and_single_element() {
    check(&[]);
    check(&[3]);
}

#[test]
fn counts_smaller_elements_to_the_right() {
    check(&[1, 2, 3]);
    check(&[3, 2, 1]);
    check(&[5, 9, 2, 7, 1]);
}

#[test]
fn equal_elements_are_not_smaller() {
    check(&[4, 4, 4]);
}

#[test]
fn duplicates_have_their_own_counts() {
    check(&[4, 1, 4]);
    check(&[4, 7, 4, 1, 6]);
}

#[test]
fn short_lists_match_brute_force() {
    for list in lists(7, &[1, 2, 3]) {
        check(&list);
    }
}

#[test]
fn uses_few_comparisons() {
    let mut shuffled = Vec::from_iter(0..10_000);
    Rng::new(1).shuffle(&mut shuffled);
    let inputs = [
        ("shuffled", shuffled),
        ("ascending", (0..10_000).collect()),
        ("descending", (0..10_000).rev().collect()),
        ("equal", vec![7; 10_000]),
    ];
    for (order, items) in inputs {
        large(&format!("10,000 {order} elements"), move || {
            let mut later = Vec::new();
            let mut expected: Vec<usize> = items
                .iter()
                .rev()
                .map(|&item| {
                    let i = later.partition_point(|&other| other < item);
                    later.insert(i, item);
                    i
                })
                .collect();
            expected.reverse();
            let items = probes(items);
            same_items(
                &within_counting_reads(640_000, || count_smaller(&items)),
                &expected,
            );
        });
    }
}

#[test]
fn handles_long_lists() {
    grows(N_LOG_N, 1_000, 200_000, "elements", |trial| {
        let pairs = (0..trial.size / 2).rev();
        let items = Vec::from_iter(pairs.clone().flat_map(|i| [trial.size - 1 - i, i]));
        let expected = Vec::from_iter(pairs.flat_map(|i| [i + 1, i]));

        let input = "values that zigzag outward from the middle one";
        same_items(&trial.time(input, || count_smaller(&items)), &expected);
    });
}
