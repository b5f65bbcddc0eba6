use super::longest_rising;
use counted::Probe;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::cases;

#[test]
fn can_skip_elements() {
    check(&[]);
    check(&[1, 2, 0, 3]);
}

#[test]
fn equal_elements_are_not_increasing() {
    check(&[2, 2, 2]);
}

#[test]
fn subsequence_can_start_late_or_end_early() {
    check(&[5, 6, 1, 2, 9, 3, 4]);
    check(&[5, 6, 7, 1]);
}

#[test]
fn short_lists_match_quadratic_solution() {
    for xs in lists(6, &[0, 1, 2]) {
        check(&xs);
    }
    cases(200, |rng| {
        check(&rng.vec(rng.size() / 4, |rng| rng.range(0..20)))
    });
}

#[test]
fn avoids_quadratic_comparisons() {
    for period in [10_000, 5_000] {
        large(
            &format!("10,000 elements in increasing runs of {period}"),
            1_000_000,
            move || {
                equal(
                    longest_rising(&probes((0..10_000).map(|i| i % period))),
                    period,
                )
            },
        );
    }
    large("10,000 decreasing elements", 1_000_000, || {
        equal(longest_rising(&probes((0..10_000_usize).rev())), 1)
    });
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

fn check(xs: &[u32]) {
    let mut best = Vec::new();
    for x in xs {
        best.push(
            1 + xs
                .iter()
                .zip(&best)
                .filter(|p| p.0 < x)
                .map(|p| *p.1)
                .fold(0, usize::max),
        );
    }
    expect(
        format_args!("longest_rising({xs:?})"),
        best.into_iter().fold(0, usize::max),
        || longest_rising(&probes(xs.to_vec())),
    );
}
