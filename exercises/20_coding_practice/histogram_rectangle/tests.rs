use super::largest_rectangle;
use counted::problem::{equal, expect, large};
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
    for (how, heights, area) in [
        ("equal", vec![2_u64; 70_000], 140_000),
        ("empty", vec![0; 70_000], 0),
        ("rising", (0..70_000).collect(), 1_225_000_000),
        ("falling", (0..70_000).rev().collect(), 1_225_000_000),
    ] {
        large(&format!("70,000 {how} bars"), move || {
            equal(largest_rectangle(&heights), area)
        });
    }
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
