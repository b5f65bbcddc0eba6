use super::medians;
use counted::Probe;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::cases;

#[test]
fn an_even_count_has_two_medians() {
    check(&[1, 4, 9], &[2, 6, 7]);
}

#[test]
fn odd_count_returns_same_element_twice() {
    check(&[1, 3], &[2]);
}

#[test]
fn handles_empty_arrays() {
    check(&[], &[]);
    check(&[], &[1, 2]);
}

#[test]
fn handles_non_overlapping_ranges() {
    check(&[i64::MIN], &[1, 2, 3, 4, 5, 6]);
    check(&[i64::MAX], &[1, 2, 3, 4, 5, 6]);
}

#[test]
fn short_arrays_match_sorting() {
    let mut all = lists(4, &[0, 1, 2]);
    all.retain(|list| list.is_sorted());
    for a in &all {
        for b in &all {
            check(a, b);
        }
    }
    cases(300, |rng| {
        let share = rng.unit();
        let (a, b): (Vec<i64>, Vec<i64>) =
            (0..rng.size() as i64 / 4).partition(|_| rng.chance(share));
        check(&a, &b);
    });
}

#[test]
fn does_not_merge_long_arrays() {
    for (n, m, step, offset) in [
        (100_000, 100_000, 1, 30_001),
        (50_000, 1_001, 1, 24_700),
        (1_001, 50_000, 1, -24_700),
        (5_000, 5_000, 0, 0),
        (5_000, 0, 1, 0),
        (0, 5_000, 1, 0),
        (5_000, 5_000, 1, 5_000),
        (5_000, 5_000, 1, -5_000),
        (200, 200, 1, 0),
        (5_000, 30, 1, 2_490),
        (30, 5_000, 1, -2_490),
        (5_000, 1, 1, 4_500),
        (5_000, 1, 1, 500),
        (1, 5_000, 1, -4_500),
        (1, 5_000, 1, -500),
    ] {
        large(
            &format!("{n} items from 0 and {m} from {offset}, in steps of {step}"),
            150,
            move || {
                let a: Vec<i64> = (0..n).map(|i| i * step).collect();
                let b: Vec<i64> = (0..m).map(|i| offset + i * step).collect();
                equal(ask(&a, &b), by_sorting(&a, &b));
            },
        );
    }
}

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

/// Returns all lists of up to `most` of these values, shortest first.
fn lists<T: Copy>(most: u32, values: &[T]) -> Vec<Vec<T>> {
    let base = values.len();
    let mut all = Vec::new();
    for len in 0..=most {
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

fn by_sorting(a: &[i64], b: &[i64]) -> Option<(i64, i64)> {
    let mut all = [a, b].concat();
    all.sort();
    let n = all.len();
    (n > 0).then(|| (all[(n - 1) / 2], all[n / 2]))
}

fn ask(a: &[i64], b: &[i64]) -> Option<(i64, i64)> {
    medians(&probes(a.to_vec()), &probes(b.to_vec()))
        .map(|(low, high)| (*low.inner(), *high.inner()))
}

fn check(a: &[i64], b: &[i64]) {
    for (a, b) in [(a, b), (b, a)] {
        expect(
            format_args!("medians({a:?}, {b:?})"),
            by_sorting(a, b),
            || ask(a, b),
        );
    }
}
