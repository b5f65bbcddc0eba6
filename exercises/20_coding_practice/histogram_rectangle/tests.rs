use super::largest_rectangle;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect};
use seeded::cases;

#[test]
fn solves_the_example() {
    expect(
        format_args!("largest_rectangle([1, 4, 5, 3, 1])"),
        9,
        || largest_rectangle(&[1_u64, 4, 5, 3, 1]),
    );
}

#[test]
fn shortest_bar_determines_height() {
    check(&[]);
    check(&[3, 4, 0]);
    check(&[1, 4, 5, 3, 1]);
}

#[test]
fn a_rectangle_may_reach_the_end() {
    check(&[7]);
    check(&[1, 2, 3]);
}

#[test]
fn rectangle_extends_both_ways_from_shortest_bar() {
    check(&[3, 2, 3, 0]);
}

#[test]
fn handles_large_areas() {
    check(&[u32::MAX.into(); 3]);
    check(&[u32::MAX.into(), u64::from(u32::MAX) - 1, 1]);
}

#[test]
fn short_lists_match_brute_force() {
    for heights in lists(5, &[0, 1, 2, 3]) {
        check(&heights);
    }
    cases(200, |rng| check(&rng.vec(12, |rng| rng.range(0..10))));
}

#[test]
fn runs_in_linear_time() {
    grows(LINEAR, 500, 64_000, "bars", |trial| {
        let n = trial.size as u64;
        for (input, heights, area) in [
            ("equal heights", vec![2_u64; trial.size], 2 * n),
            ("heights of 0", vec![0; trial.size], 0),
            ("rising heights", (0..n).collect(), n * n / 4),
            ("falling heights", (0..n).rev().collect(), n * n / 4),
        ] {
            equal(trial.time(input, || largest_rectangle(&heights)), area);
        }
    });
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

fn check(heights: &[u64]) {
    let areas = (1..=heights.len())
        .flat_map(|width| heights.windows(width))
        .map(|bars| bars.len() as u64 * bars.iter().min().unwrap());
    expect(
        format_args!("largest_rectangle({heights:?})"),
        areas.fold(0, u64::max),
        || largest_rectangle(heights),
    );
}
