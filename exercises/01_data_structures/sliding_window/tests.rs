use super::longest_within;
use counted::{Budget, expect, expect_at_most};
use std::ops::Range;

/// Returns your result and the number of calls to `cost`. Stops an infinite loop with an error
/// message.
fn search(costs: &[u64], budget: u64) -> (Range<usize>, u64) {
    let calls = Budget::new(1_000_000, "calls to `cost`");
    let cost = |&cost: &u64| {
        calls.spend();
        cost
    };
    (longest_within(costs, cost, budget), calls.used())
}

#[track_caller]
fn assert_run(costs: &[u64], budget: u64, expected: Range<usize>) {
    expect!(
        search(costs, budget).0,
        expected,
        "costs {costs:?}, budget {budget}"
    );
}

#[test]
fn finds_longest_subarray_within_budget() {
    assert_run(&[3, 1, 2, 5, 1, 1], 7, 0..3);
    assert_run(&[5, 5, 1, 2, 3, 9], 6, 2..5);
    assert_run(&[1, 1, 1], 10, 0..3);
    assert_run(&[4, 9, 4], 13, 0..2);
}

#[test]
fn a_total_equal_to_the_budget_fits() {
    assert_run(&[2, 3, 4], 5, 0..2);
    assert_run(&[6], 6, 0..1);
    assert_run(&[9, 0, 0, 9], 0, 1..3);
}

#[test]
fn ties_go_to_the_earliest_subarray() {
    assert_run(&[4, 4, 9, 1, 1], 8, 0..2);
    assert_run(&[5, 5, 5], 5, 0..1);
}

#[test]
fn if_nothing_fits_the_range_is_empty() {
    assert_run(&[5, 9], 4, 0..0);
    assert_run(&[], 4, 0..0);
    assert_run(&[1, 1], 0, 0..0);
}

#[test]
fn no_subarray_spans_an_over_budget_request() {
    assert_run(&[1, 50, 1, 1], 3, 2..4);
    assert_run(&[50, 50, 1], 3, 2..3);
    assert_run(&[1, 1, 1, 50, 1, 1], 3, 0..3);
}

#[test]
fn costs_can_be_large() {
    assert_run(&[1_000_000_000, 1, 1], 5, 1..3);
    assert_run(&[999_999_999, 1, 0, 1], 1_000_000_000, 0..3);
}

#[test]
fn random_lists_match_brute_force() {
    seeded::cases(3_000, |rng| {
        let dearest = rng.range(0..=9);
        let len = rng.below(rng.size() / 3 + 2);
        let costs = rng.vec(len, |rng| match rng.weighted(&[30, 1]) {
            0 => rng.range(0..=dearest),
            _ => 1_000_000_000 - rng.range(0..=1),
        });
        let budget = match rng.weighted(&[20, 1]) {
            0 => rng.range(0..=3 * dearest),
            _ => 1_000_000_000 - rng.range(0..=1),
        };
        assert_run(&costs, budget, best_of_all_runs(&costs, budget));
    });
}

/// Checks every subarray in order of start index. This is correct, but O(n^2).
fn best_of_all_runs(costs: &[u64], budget: u64) -> Range<usize> {
    let mut best = 0..0;
    for start in 0..costs.len() {
        let mut total = 0;
        for (last, &cost) in costs.iter().enumerate().skip(start) {
            total += cost;
            if total <= budget && last + 1 - start > best.len() {
                best = start..last + 1;
            }
        }
    }
    best
}

/// Returns lists of 1,000 requests, each with a budget and a description.
fn long_lists() -> Vec<(Vec<u64>, u64, &'static str)> {
    let mixed = seeded::Rng::new(1).vec(1_000, |rng| rng.range(0..=9));
    vec![
        (vec![1; 1_000], 2_000, "everything fits"),
        (vec![1; 1_000], 100, "a tenth fits"),
        (vec![5; 1_000], 4, "nothing fits"),
        (mixed, 500, "mixed costs"),
        (vec![0; 1_000], 0, "all costs are zero"),
        (vec![100_000_000; 1_000], 1_000_000_000, "huge costs"),
        (vec![1; 1_000], 1, "only one request fits at a time"),
    ]
}

#[test]
fn cost_is_called_a_few_times_for_each_request() {
    for (costs, budget, what) in long_lists() {
        expect_at_most!(
            search(&costs, budget).1,
            6_000,
            "calls to `cost`",
            "1,000 requests, {what}"
        );
    }
    let costs = [vec![1; 66_000], vec![66_000, 1], vec![0; 66_000]].concat();
    expect!(
        search(&costs, 66_000).0,
        66_001..132_002,
        "66,000 ones, 66000, 1, 66,000 zeros, budget 66000"
    );
}
