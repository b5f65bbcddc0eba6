use super::cheapest_climb;
use counted::{allocations, ends, expect};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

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

#[test]
fn totals_exceed_u32() {
    check(&[u32::MAX; 4], 2 * u64::from(u32::MAX));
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
        let dearest = *rng.pick(&[3, 20, u32::MAX]);
        let costs = rng.vec(len, |rng| rng.range(0..=dearest));
        check(&costs, from(&costs, 0).min(from(&costs, 1)));
    });
}

#[test]
fn handles_long_staircases() {
    ends(|doing| {
        doing.note(|| "100 stairs that cost 3 each".into());
        check(&[3; 100], 150);
        doing.note(|| "5,000 stairs that cost u32::MAX each".into());
        expect!(
            cheapest_climb(&[u32::MAX; 5_000]),
            2_500 * u64::from(u32::MAX),
            "5,000 stairs that cost u32::MAX each"
        );
    });
}

#[test]
fn nothing_is_allocated() {
    for len in 0..=20 {
        let costs = vec![3; len];
        let (_, heap) = allocations(|| cheapest_climb(&costs));
        expect!(heap.calls, 0, "{len} stairs: your allocations");
    }
    ends(|doing| {
        doing.note(|| "100,000 stairs that cost 3 each".into());
        let costs = vec![3; 100_000];
        let (got, heap) = counted::big_stack(|| allocations(|| cheapest_climb(&costs)));
        expect!(got, 150_000, "100,000 stairs that cost 3 each");
        expect!(heap.calls, 0, "100,000 stairs: your allocations");
    });
}
