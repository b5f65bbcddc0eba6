use super::starting_station;
use counted::problem::{equal, expect, large};
use seeded::cases;

fn check(fuel: &[u64], cost: &[u64], expected: Option<usize>) {
    expect(
        format_args!("starting_station({fuel:?}, {cost:?})"),
        expected,
        || starting_station(fuel, cost),
    );
}

fn completes(fuel: &[u64], cost: &[u64], start: usize) -> bool {
    (start..fuel.len())
        .chain(0..start)
        .try_fold(0, |tank, i| (tank + fuel[i]).checked_sub(cost[i]))
        .is_some()
}

#[test]
fn finds_the_only_start() {
    check(&[3, 1, 6], &[2, 5, 3], Some(2));
    check(&[4], &[4], Some(0));
}

#[test]
fn returns_lowest_of_several_starts() {
    check(&[2, 2, 2], &[2, 2, 2], Some(0));
    check(&[0, 1, 9], &[1, 1, 1], Some(1));
}

#[test]
fn too_little_fuel_returns_none() {
    check(&[1, 4], &[3, 3], None);
    check(&[1], &[2], None);
}

#[test]
fn invalid_route_returns_none() {
    check(&[], &[], None);
    check(&[5, 5], &[1], None);
    check(&[5], &[1, 1], None);
}

#[test]
fn handles_extreme_values() {
    let max = u64::MAX;
    check(&[0, max, max, 0], &[max, 0, 0, max], Some(1));
    check(&[max, max - 1], &[max, max], None);
}

#[test]
fn random_routes_match_brute_force() {
    cases(400, |rng| {
        let len = rng.range(1..9);
        let (fuel, cost) = (
            rng.vec(len, |rng| rng.range(0..5)),
            rng.vec(len, |rng| rng.range(0..5)),
        );
        check(
            &fuel,
            &cost,
            (0..len).find(|&start| completes(&fuel, &cost, start)),
        );
    });
}

#[test]
fn uses_linear_time() {
    large("200,000 stations, of which only the last works", || {
        let (mut fuel, mut cost) = (vec![1; 200_000], vec![1; 200_000]);
        cost[199_998] = 2;
        fuel[199_999] = 2;
        equal(starting_station(&fuel, &cost), Some(199_999));
    });
}
