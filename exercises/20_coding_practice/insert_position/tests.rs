use super::lower_bound;
use counted::{Probe, at_most, counts, expect, expect_at_most};

/// Returns your result. Fails with a message if the search doesn't terminate.
#[track_caller]
fn search(xs: &[i64], x: i64) -> usize {
    let xs: Vec<Probe<i64>> = xs.iter().map(|&value| Probe::new(value)).collect();
    at_most(1_000, || lower_bound(&xs, &Probe::new(x)))
}

#[track_caller]
fn check(xs: &[i64], x: i64) {
    let expected = xs.iter().take_while(|item| **item < x).count();
    expect!(search(xs, x), expected, "lower_bound({xs:?}, {x})");
}

#[test]
fn finds_index_of_existing_element() {
    check(&[10, 20, 30], 20);
    check(&[10, 20, 30], 10);
    check(&[10, 20, 30], 30);
    check(&[10, 20], 20);
}

#[test]
fn missing_value_goes_between_its_neighbors() {
    check(&[10, 20, 30], 15);
    check(&[10, 20, 30], 25);
    check(&[10, 20, 30], 5);
}

#[test]
fn returns_first_of_equal_elements() {
    check(&[10, 20, 20, 30], 20);
    check(&[7, 7, 7, 7, 7], 7);
    check(&[1, 7, 7, 7, 7, 7, 7, 7], 7);
}

#[test]
fn largest_value_goes_at_the_end() {
    check(&[10, 20, 30], 31);
    check(&[10], 11);
}

#[test]
fn returns_zero_for_empty_slice() {
    check(&[], 5);
    let comparisons = || counts(|| lower_bound(&[], &Probe::new(5))).1.comparisons;
    expect_at_most!(comparisons(), 0, "comparisons", "lower_bound([], 5)");
}

#[test]
fn handles_min_and_max_values() {
    check(&[i64::MIN, 0, i64::MAX], i64::MIN);
    check(&[i64::MIN, 0, i64::MAX], i64::MAX);
    check(&[i64::MIN, i64::MIN, i64::MAX, i64::MAX], i64::MAX);
    check(&[0, 1], i64::MIN);
    check(&[0, 1], i64::MAX);
}

#[test]
fn handles_all_short_sorted_slices() {
    for len in 0..=7 {
        for code in 0..1_usize << (2 * len) {
            let xs: Vec<i64> = (0..len).map(|i| (code >> (2 * i) & 3) as i64).collect();
            if xs.is_sorted() {
                (-1..=4).for_each(|x| check(&xs, x));
            }
        }
    }
}

#[test]
fn does_not_scan_linearly() {
    let xs: Vec<Probe<u32>> = (0..1_000).map(Probe::new).collect();
    for x in [500, 999] {
        let input = format!("searching for {x} in 1,000 consecutive numbers from 0");
        let call = || at_most(10_000, || lower_bound(&xs, &Probe::new(x)));
        let (_, did) = counts(|| expect!(call(), x as usize, "{input}"));
        expect_at_most!(did.comparisons, 100, "comparisons", "{input}");
    }
}

#[test]
fn uses_logarithmic_comparisons() {
    let all: Vec<Probe<u32>> = (0..1 << 20).map(Probe::new).collect();
    for len in [1_usize, 2, 3, 1_000, 1 << 20] {
        let allowed = u64::from(len.next_power_of_two().ilog2()) + 1;
        for place in [0, 1, len / 3, len / 2, len - 1, len] {
            let x = Probe::new(place as u32);
            let input = format!("searching for {place} in {len} consecutive numbers from 0");
            let call = || at_most(10_000, || lower_bound(&all[..len], &x));
            let (_, did) = counts(|| expect!(call(), place, "{input}"));
            expect_at_most!(did.comparisons, allowed, "comparisons", "{input}");
        }
    }
}

#[test]
fn duplicates_need_no_extra_comparisons() {
    let len = 1_usize << 20;
    for run in [2, 1_000, len / 2, len] {
        let xs: Vec<Probe<usize>> = (0..len).map(|i| Probe::new(i / run)).collect();
        for x in [0, len / run / 2, (len - 1) / run] {
            let input = format!("searching for {x} in {len} numbers, each repeated {run} times");
            let call = || at_most(2_000_000, || lower_bound(&xs, &Probe::new(x)));
            let (_, did) = counts(|| expect!(call(), x * run, "{input}"));
            expect_at_most!(did.comparisons, 21, "comparisons", "{input}");
        }
    }
}
