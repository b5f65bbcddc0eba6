use super::min_largest_sum;
use counted::growth::{Complexity, grows};
use counted::problem::{equal, large};
use seeded::cases;

fn check(sizes: &[u64], parts: usize, expected: u64) {
    let sizes = sizes.to_vec();
    large(&format!("min_largest_sum({sizes:?}, {parts})"), move || {
        equal(solve(&sizes, parts), expected)
    });
}

/// Calls `min_largest_sum`, which may return either a `u64` or an `Option<u64>`.
fn solve(sizes: &[u64], parts: usize) -> u64 {
    let result: Option<u64> = min_largest_sum(sizes, parts).into();
    result.expect("expected a sum, got None")
}

fn brute_force(sizes: &[u64], parts: usize) -> u64 {
    let total = sizes.iter().sum();
    if parts == 1 {
        return total;
    }
    (1..sizes.len())
        .map(|end| brute_force(&sizes[end..], parts - 1).max(sizes[..end].iter().sum()))
        .fold(total, u64::min)
}

#[test]
fn minimizes_largest_part() {
    check(&[6, 1, 4, 9, 3], 3, 11);
    check(&[2, 2, 2, 2], 2, 4);
}

#[test]
fn one_part_holds_everything() {
    check(&[6, 1, 4], 1, 11);
}

#[test]
fn largest_element_is_a_lower_bound() {
    check(&[1, 50, 1], 3, 50);
    check(&[3, 8], 100, 8);
}

#[test]
fn handles_empty_list_and_zeros() {
    check(&[], 2, 0);
    check(&[0, 0, 0], 2, 0);
}

#[test]
fn handles_large_sizes() {
    check(&[1 << 58, 1], 1, (1 << 58) + 1);
    check(&[1 << 58, (1 << 58) - 1], 2, 1 << 58);
}

#[test]
fn random_lists_match_brute_force() {
    cases(150, |rng| {
        let (len, parts) = (rng.below(9), rng.range(1..6));
        let sizes = rng.vec(len, |rng| rng.range(0..20));
        check(&sizes, parts, brute_force(&sizes, parts));
    });
}

#[test]
fn handles_many_parts() {
    large("501 elements of 1,000,000 in 10 parts", || {
        equal(solve(&[1_000_000; 501], 10), 51_000_000)
    });
}

#[test]
fn time_does_not_depend_on_the_number_of_parts() {
    let rule = Complexity::new("O(n log s)", |n| n * (n * 1e6).log2());
    grows(rule, 500, 128_000, "elements", |trial| {
        let parts = trial.size / 2;
        let sizes = vec![1_000_000; 2 * parts + 1];
        let got = trial.time("equal sizes in half as many parts", || solve(&sizes, parts));
        equal(got, 3_000_000);
    });
}
