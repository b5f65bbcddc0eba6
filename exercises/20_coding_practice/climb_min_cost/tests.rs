use super::cheapest_climb;
use counted::{big_stack, ends, expect};

#[track_caller]
fn check(costs: &[u32], expected: u64) {
    expect!(cheapest_climb(costs), expected, "cheapest_climb({costs:?})");
}

#[test]
fn uses_cheaper_of_two_stairs() {
    check(&[5, 3], 3);
    check(&[3, 5], 3);
}

#[test]
fn finds_cheapest_path() {
    check(&[10, 15, 20], 15);
    check(&[1, 100, 1, 1, 1, 100, 1, 1, 100, 1], 6);
    check(&[7, 7, 7, 7], 14);
}

#[test]
fn the_last_stair_may_be_stepped_over() {
    check(&[9, 1, 9], 1);
    check(&[2, 9, 2, 9], 4);
}

#[test]
fn expensive_stair_now_may_save_more_later() {
    check(&[1, 2, 9, 1, 9], 3);
    check(&[1, 2, 100, 3, 100, 3], 8);
}

#[test]
fn zero_or_one_stair_costs_nothing() {
    check(&[], 0);
    check(&[8], 0);
}

/// Returns the minimum cost from a given stair by trying both choices.
fn from(costs: &[u32], place: usize) -> u64 {
    match costs.get(place) {
        None => 0,
        Some(&cost) => u64::from(cost) + from(costs, place + 1).min(from(costs, place + 2)),
    }
}

#[test]
fn random_staircases_match_brute_force() {
    seeded::cases(2_000, |rng| {
        let len = rng.below(rng.size() / 8 + 2).min(14);
        let dearest = *rng.pick(&[3, 20, 10_000]);
        let costs = rng.vec(len, |rng| rng.range(0..=dearest));
        check(&costs, from(&costs, 0).min(from(&costs, 1)));
    });
}

#[test]
fn handles_long_staircases() {
    ends(|doing| {
        doing.note(|| "100 stairs that cost 3 each".into());
        check(&[3; 100], 150);
        let what = "100,000 stairs that cost 10,000 each";
        doing.note(|| what.into());
        let costs = vec![10_000; 100_000];
        expect!(big_stack(|| cheapest_climb(&costs)), 500_000_000, "{what}");
    });
}
