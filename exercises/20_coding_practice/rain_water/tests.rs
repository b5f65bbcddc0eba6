use super::trapped;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect};
use seeded::cases;

#[test]
fn solves_the_example() {
    expect(format_args!("trapped([4, 1, 2, 0, 3])"), 6, || {
        trapped(&[4_u64, 1, 2, 0, 3])
    });
}

#[test]
fn lower_wall_determines_level() {
    check(&[2, 0, 5]);
    check(&[5, 0, 2]);
}

#[test]
fn water_runs_off_at_the_ends() {
    check(&[]);
    check(&[3, 1]);
    check(&[1, 3, 3, 1]);
}

#[test]
fn a_low_peak_does_not_split_a_lake() {
    check(&[5, 1, 3, 0, 4]);
}

#[test]
fn handles_large_total() {
    check(&[u32::MAX.into(), 0, 0, u32::MAX.into()]);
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
    grows(LINEAR, 800, 100_000, "bars", |trial| {
        let half = trial.size / 2;
        let depth = half as u64;
        let valley: Vec<u64> = (0..=2 * depth).map(|i| i.abs_diff(depth)).collect();

        for (shape, heights, water) in [
            ("in a V", valley, depth * depth),
            ("rising", (0..2 * depth).collect(), 0),
            ("falling", (0..2 * depth).rev().collect(), 0),
            ("all equal", vec![7; 2 * half], 0),
            (
                "alternating between 7 and 0",
                [7, 0].repeat(half),
                7 * (depth - 1),
            ),
        ] {
            equal(trial.time(shape, || trapped(&heights)), water);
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
    let highest = |bars: &[u64]| bars.iter().copied().fold(0, u64::max);
    let expected = (0..heights.len())
        .map(|i| highest(&heights[..=i]).min(highest(&heights[i..])) - heights[i])
        .sum();
    expect(format_args!("trapped({heights:?})"), expected, || {
        trapped(heights)
    });
}
