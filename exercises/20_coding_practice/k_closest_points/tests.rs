use super::k_closest;

use counted::problem::{expect, large, run, same_items};
use seeded::cases;

/// Calls `k_closest` and sorts the result by coordinates, because any order is accepted.
fn closest(points: &[(i32, i32)], k: usize) -> Vec<(i32, i32)> {
    let mut got = k_closest(points.iter().copied(), k);
    got.sort_unstable();
    got
}

fn squared_distances(points: &[(i32, i32)]) -> Vec<i64> {
    let mut distances: Vec<i64> = points
        .iter()
        .map(|&(x, y)| i64::from(x).pow(2) + i64::from(y).pow(2))
        .collect();
    distances.sort_unstable();
    distances
}

fn check(points: &[(i32, i32)], k: usize) {
    let mut expected = points.to_vec();
    expected.sort_by_key(|&(x, y)| x * x + y * y);
    expected.truncate(k);

    run(format_args!("k_closest({points:?}, {k})"), || {
        let got = closest(points, k);
        let copies =
            |list: &[(i32, i32)], point| list.iter().filter(|&&other| other == point).count();
        let is_from_input = got
            .iter()
            .all(|&point| copies(&got, point) <= copies(points, point));
        assert!(
            is_from_input && squared_distances(&got) == squared_distances(&expected),
            "expected {expected:?} or equally close points, got {got:?}"
        );
    });
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("k_closest([(4, 0), (1, -2), (3, 3), (-2, 1)], 3)"),
        vec![(-2, 1), (1, -2), (4, 0)],
        || closest(&[(4, 0), (1, -2), (3, 3), (-2, 1)], 3),
    );
}

#[test]
fn returns_the_closest_points() {
    check(&[(5, 0), (1, 1), (3, 3), (0, -9)], 2);
}

#[test]
fn handles_ties_and_duplicates() {
    for k in 1..=3 {
        check(&[(2, 1), (1, 2), (1, -2), (-2, 1)], k);
    }
    check(&[(1, 1), (1, 1), (2, 2)], 2);
}

#[test]
fn handles_any_k() {
    check(&[(1, 2)], 0);
    check(&[(3, 4), (1, 2)], 5);
    check(&[], 2);
}

#[test]
fn handles_large_coordinates() {
    check(&[(-30_000, -30_000), (30_000, 29_999), (256, 0)], 2);
}

#[test]
fn random_streams_match_sorting() {
    cases(200, |rng| {
        let len = rng.below(31);
        check(
            &rng.vec(len, |rng| (rng.range(-5..=5), rng.range(-5..=5))),
            rng.below(12),
        );
    });
}

#[test]
fn large_k_takes_logarithmic_time_per_point() {
    large(
        "120,000 points, from the farthest to the closest, with k = 100,000",
        || {
            let mut points: Vec<(i32, i32)> = (0..120_000).rev().map(|i| (i / 4, 1)).collect();
            let got = closest(&points, 100_000);
            points.reverse();
            same_items(&got, &points[..100_000]);
        },
    );
}
