use super::max_area;
use counted::problem::{equal, expect, large};
use seeded::cases;

fn check(heights: &[u32]) {
    let mut expected = 0;
    for (j, &b) in heights.iter().enumerate() {
        for (i, &a) in heights[..j].iter().enumerate() {
            expected = expected.max(u64::from(a.min(b)) * (j - i) as u64);
        }
    }
    expect(format_args!("max_area({heights:?})"), expected, || {
        max_area(heights)
    });
}

#[test]
fn needs_two_walls() {
    check(&[]);
    check(&[5]);
}

#[test]
fn shorter_wall_limits_the_height() {
    check(&[3, 8]);
    check(&[8, 3]);
    check(&[0, 9]);
    check(&[4, 4, 4]);
}

#[test]
fn best_pair_can_be_inside() {
    check(&[2, 7, 3, 1, 6, 2]);
    check(&[2, 1, 20, 20, 1, 2]);
}

#[test]
fn handles_large_area() {
    check(&[u32::MAX, 0, 0, u32::MAX]);
}

#[test]
fn random_lists_match_brute_force() {
    cases(1_000, |rng| {
        check(&rng.vec(2 + rng.size() / 10, |rng| rng.range(0..12)))
    });
}

#[test]
fn does_not_try_every_pair() {
    large("the heights 1 to 200,000", || {
        equal(max_area(&Vec::from_iter(1..=200_000)), 10_000_000_000)
    });
    large("the heights 200,000 down to 1", || {
        equal(
            max_area(&Vec::from_iter((1..=200_000).rev())),
            10_000_000_000,
        )
    });
    large("the heights 1 to 100,000 and back down to 1", || {
        let heights = Vec::from_iter((1..=100_000).chain((1..=100_000).rev()));
        equal(max_area(&heights), 5_000_050_000)
    });
    large("200,000 walls of height 7", || {
        equal(max_area(&vec![7; 200_000]), 7 * 199_999)
    });
}
