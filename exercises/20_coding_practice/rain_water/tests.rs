use super::trapped;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use counted::{Probe, allocations};
use seeded::cases;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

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
    check(&[4, 1, 2, 0, 3]);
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
fn uses_linear_time_and_constant_space() {
    for (how, from, water) in [
        ("in a V", -2_500_i64, 6_250_000),
        ("rising", 0, 0),
        ("falling", -5_000, 0),
    ] {
        large(&format!("5,001 bars, {how}"), 100_020, move || {
            let heights = probes((from..=from + 5_000).map(i64::unsigned_abs));
            equal(in_memory(0, || trapped(&heights)), water);
        });
    }
    for (pair, water) in [([7_u64, 7], 0), ([7, 0], 7 * 2_499)] {
        large(
            &format!("the bars {pair:?} repeated 2,500 times"),
            100_000,
            move || {
                let heights = probes(pair.repeat(2_500));
                equal(in_memory(0, || trapped(&heights)), water);
            },
        );
    }
}

#[track_caller]
fn in_memory<T>(bytes: u64, call: impl FnOnce() -> T) -> T {
    let (got, did) = allocations(call);
    assert!(
        did.peak <= bytes,
        "expected peak heap usage of at most {bytes} bytes, got {}",
        did.peak
    );
    got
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

fn check(heights: &[u64]) {
    let highest = |bars: &[u64]| bars.iter().copied().fold(0, u64::max);
    let expected = (0..heights.len())
        .map(|i| highest(&heights[..=i]).min(highest(&heights[i..])) - heights[i])
        .sum();
    expect(format_args!("trapped({heights:?})"), expected, || {
        trapped(&probes(heights.to_vec()))
    });
}
