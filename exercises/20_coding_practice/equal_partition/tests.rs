use super::can_halve;
use counted::big_stack;
use counted::problem::{equal, expect, large};
use seeded::cases;

#[test]
fn solves_the_example() {
    expect(format_args!("can_halve([3, 3, 2, 2, 2])"), true, || {
        can_halve(&[3_u32, 3, 2, 2, 2])
    });
}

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
    check(&[30_000, 30_000, 20_000, 20_000, 20_000]);
    check(&[20_000, 40_000, 100_000]);
    check(&[200_000]);
    check(&[99_999, 100_001]);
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
fn does_not_try_every_subset() {
    limited("300 ones and a 300", || {
        equal(can_halve(&[vec![1_u32; 300], vec![300]].concat()), true)
    });
    limited("3, 3 and 299 twos", || {
        equal(can_halve(&[vec![3_u32; 2], vec![2; 299]].concat()), true)
    });
    limited("130 zeros, 1, 3 and 2", || {
        equal(can_halve(&[vec![0_u32; 130], vec![1, 3, 2]].concat()), true)
    });
    limited("101 even sizes with a total of 4,002", || {
        let sizes: Vec<u32> = (0..50)
            .flat_map(|i| [40 - i % 19 * 2, 40 + i % 19 * 2])
            .chain([2])
            .collect();
        equal(can_halve(&sizes), false);
    });
}

fn balances(sizes: &[u32], left: u32, right: u32) -> bool {
    match sizes {
        [] => left == right,
        [size, rest @ ..] => {
            balances(rest, left + size, right) || balances(rest, left, right + size)
        }
    }
}

fn check(sizes: &[u32]) {
    expect(
        format_args!("can_halve({sizes:?})"),
        balances(sizes, 0, 0),
        || can_halve(sizes),
    );
}

/// Runs a test with a CPU time limit and enough stack for recursion.
fn limited(input: &str, test: impl FnOnce() + Send + 'static) {
    large(input, || big_stack(test));
}
