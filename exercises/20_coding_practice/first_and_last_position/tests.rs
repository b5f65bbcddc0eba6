use super::find_range;
use counted::growth::{LOG_N, grows};
use counted::problem::{equal, expect};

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

fn check(sorted: &[i64], target: i64) {
    let start = sorted.iter().filter(|&&value| value < target).count();
    let end = sorted.iter().filter(|&&value| value <= target).count();

    expect(
        format_args!("find_range({sorted:?}, {target})"),
        start..end,
        || find_range(sorted, target),
    );
}

#[test]
fn solves_the_example() {
    expect(format_args!("find_range([2, 5, 5, 5, 9], 5)"), 1..4, || {
        find_range(&[2_i64, 5, 5, 5, 9], 5)
    });
}

#[test]
fn finds_all_occurrences() {
    check(&[2, 5, 9], 9);
    check(&[4, 4], 4);
}

#[test]
fn missing_target_returns_insertion_point() {
    for target in [1, 7, 10] {
        check(&[2, 5, 5, 5, 9], target);
    }
    check(&[], 3);
}

#[test]
fn handles_the_smallest_and_largest_values() {
    for target in [-1_000_000_000, 1_000_000_000] {
        check(&[-1_000_000_000, 0, 1_000_000_000, 1_000_000_000], target);
    }
}

#[test]
fn short_lists_match_linear_scan() {
    for list in lists(6, &[1, 3, 5]) {
        if list.is_sorted() {
            for target in 0..=6 {
                check(&list, target);
            }
        }
    }
}

#[test]
fn uses_logarithmic_time() {
    grows(LOG_N, 2_000, 256_000, "elements", |trial| {
        let len = trial.size;
        for (values, copies) in [
            ("distinct values", 1),
            ("three long runs", len.div_ceil(3)),
            ("equal values", len),
        ] {
            let sorted: Vec<i64> = (0..len).map(|i| (i / copies) as i64).collect();

            trial.time(&format!("1,000 searches in {values}"), || {
                for index in (0..1_000).map(|i| i * len / 1_000) {
                    let start = index / copies * copies;
                    equal(
                        find_range(&sorted, sorted[index]),
                        start..len.min(start + copies),
                    );
                }
            });
        }
    });
}

#[test]
fn missing_target_takes_logarithmic_time() {
    grows(LOG_N, 2_000, 256_000, "elements", |trial| {
        let sorted: Vec<i64> = (0..trial.size as i64).map(|i| 2 * i).collect();

        trial.time("1,000 searches for odd numbers among even ones", || {
            for index in (0..1_000).map(|i| i * trial.size / 999) {
                equal(find_range(&sorted, 2 * index as i64 - 1), index..index);
            }
        });
    });
}
