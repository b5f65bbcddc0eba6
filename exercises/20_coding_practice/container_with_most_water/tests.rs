use super::max_area;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect};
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
    grows(LINEAR, 1_000, 128_000, "walls", |trial| {
        let half = trial.size as u64 / 2;
        let rising = Vec::from_iter(1..=2 * half as u32);
        let falling = Vec::from_iter(rising.iter().rev().copied());
        let peak = [&rising[..half as usize], &falling[half as usize..]].concat();
        let best_of_peak = (1..=half)
            .map(|h| h * (2 * (half - h) + 1))
            .fold(0, u64::max);

        for (input, heights, area) in [
            ("rising heights", rising, half * half),
            ("falling heights", falling, half * half),
            ("heights that rise toward the middle", peak, best_of_peak),
            (
                "equal heights",
                vec![7; trial.size],
                7 * (trial.size as u64 - 1),
            ),
        ] {
            equal(trial.time(input, || max_area(&heights)), area);
        }
    });
}
