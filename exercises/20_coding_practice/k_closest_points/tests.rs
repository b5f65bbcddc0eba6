use super::k_closest;
use counted::allocations;
use counted::problem::{expect, large, same_items};
use seeded::cases;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

fn check(points: &[(i32, i32)], k: usize) {
    let mut expected = points.to_vec();
    expected.sort_by_key(|&(x, y)| (i128::from(x).pow(2) + i128::from(y).pow(2), x, y));
    expected.truncate(k);
    expect(format_args!("k_closest({points:?}, {k})"), expected, || {
        k_closest(points.iter().copied(), k)
    });
}

#[test]
fn returns_closest_points_in_order() {
    check(&[(5, 0), (1, 1), (3, 3), (0, -9)], 2);
}

#[test]
fn breaks_ties_by_coordinates() {
    for k in 1..=3 {
        check(&[(2, 1), (1, 2), (1, -2), (-2, 1)], k);
    }
    check(&[(1, 1), (1, 1), (2, 2)], 2);
    check(&[(4, 0), (1, -2), (3, 3), (-2, 1)], 3);
}

#[test]
fn handles_any_k() {
    check(&[(1, 2)], 0);
    check(&[(3, 4), (1, 2)], 5);
    check(&[], 2);
}

#[test]
fn handles_extreme_coordinates() {
    check(
        &[(i32::MIN, i32::MIN), (i32::MAX, i32::MAX), (50_000, 0)],
        3,
    );
}

#[test]
fn compares_distances_exactly() {
    check(&[(-2_000_000_000, 1), (2_000_000_000, 0)], 1);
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
fn keeps_only_k_points() {
    large(
        "80,000 points, each closer than the last, with k = 1000",
        || {
            let (got, heap) = allocations(|| k_closest((0..80_000).rev().map(|x| (x, 1)), 1_000));
            same_items(&got, &Vec::from_iter((0..1_000).map(|x| (x, 1))));
            assert!(
                heap.peak <= 256 * 1024,
                "expected at most 256 KiB of memory, got {} bytes",
                heap.peak
            );
        },
    );
}

#[test]
fn large_k_takes_logarithmic_time_per_point() {
    large(
        "120,000 points, each closer than the last, with k = 100,000",
        || {
            let got = k_closest((0..120_000).rev().map(|x| (x, 1)), 100_000);
            same_items(&got, &Vec::from_iter((0..100_000).map(|x| (x, 1))));
        },
    );
}
