use super::can_halve;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use counted::{Probe, allocations};
use seeded::cases;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn subsets_can_differ_in_length() {
    check(&[1, 3, 2]);
    check(&[3, 3, 2, 2, 2]);
}

#[test]
fn each_job_is_used_once() {
    check(&[1, 2, 5]);
    check(&[4]);
}

#[test]
fn an_odd_total_cannot_be_halved() {
    check(&[1, 2]);
}

#[test]
fn subsets_can_be_empty() {
    check(&[]);
    check(&[0]);
}

#[test]
fn handles_large_totals() {
    check(&[60_000, 100_000, 40_000]);
    check(&[65_537, 1]);
    let sizes = probes([vec![1_u64; 300], vec![300]].concat());
    expect(
        format_args!("can_halve of 300 ones and a 300"),
        true,
        || can_halve(&sizes),
    );
    check(&[30_000, 30_000, 20_000, 20_000, 20_000]);
    check(&[20_000, 40_000, 100_000]);
    let sizes = probes([vec![3_u64; 2], vec![2; 299]].concat());
    expect(format_args!("can_halve of 3, 3 and 299 twos"), true, || {
        can_halve(&sizes)
    });
    check(&[200_000]);
    check(&[99_999, 100_001]);
    let sizes = probes([vec![0_u64; 130], vec![1, 3, 2]].concat());
    expect(
        format_args!("can_halve of 130 zeros, 1, 3 and 2"),
        true,
        || can_halve(&sizes),
    );
}

#[test]
fn random_lists_match_brute_force() {
    cases(500, |rng| {
        check(&rng.vec(2 + rng.size() / 12, |rng| rng.range(0..20)))
    });
    cases(200, |rng| {
        check(&rng.vec(6, |rng| *rng.pick(&[1, 2, 31, 63, 64, 65, 127, 128])))
    });
}

#[test]
fn stores_only_one_row() {
    large(
        "201 even sizes with a total of 8,002",
        2 * 201 * 8_204,
        || {
            let sizes = probes(
                (0..100_u64)
                    .flat_map(|i| [40 - i % 19 * 2, 40 + i % 19 * 2])
                    .chain([2]),
            );
            equal(in_memory(256 * 1024, || can_halve(&sizes)), false);
        },
    );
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

fn balances(sizes: &[u64], left: u64, right: u64) -> bool {
    match sizes {
        [] => left == right,
        [size, rest @ ..] => {
            balances(rest, left + size, right) || balances(rest, left, right + size)
        }
    }
}

fn check(sizes: &[u64]) {
    expect(
        format_args!("can_halve({sizes:?})"),
        balances(sizes, 0, 0),
        || can_halve(&probes(sizes.to_vec())),
    );
}
