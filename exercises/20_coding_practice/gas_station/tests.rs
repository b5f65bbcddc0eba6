use super::starting_station;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect, run};
use seeded::cases;

fn check(fuel: &[u64], cost: &[u64], expected: Option<usize>) {
    expect(
        format_args!("starting_station({fuel:?}, {cost:?})"),
        expected,
        || starting_station(fuel, cost),
    );
}

/// Accepts any start that completes the circuit.
fn check_any(fuel: &[u64], cost: &[u64]) {
    let valid: Vec<usize> = (0..fuel.len())
        .filter(|&start| completes(fuel, cost, start))
        .collect();
    if valid.is_empty() {
        return check(fuel, cost, None);
    }

    let input = format!("starting_station({fuel:?}, {cost:?})");
    let got = run(format_args!("{input}"), || starting_station(fuel, cost));
    assert!(
        got.is_some_and(|start| valid.contains(&start)),
        "{input}: expected one of the starts {valid:?}, got {got:?}"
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
fn returns_any_of_several_starts() {
    check_any(&[2, 2, 2], &[2, 2, 2]);
    check_any(&[0, 1, 9], &[1, 1, 1]);
}

#[test]
fn too_little_fuel_returns_none() {
    check(&[1, 4], &[3, 3], None);
    check(&[1], &[2], None);
}

#[test]
fn random_routes_match_brute_force() {
    cases(400, |rng| {
        let len = rng.range(1..9);
        let (fuel, cost) = (
            rng.vec(len, |rng| rng.range(0..5)),
            rng.vec(len, |rng| rng.range(0..5)),
        );
        check_any(&fuel, &cost);
    });
}

#[test]
fn uses_linear_time() {
    grows(LINEAR, 1_000, 128_000, "stations", |trial| {
        let last = trial.size - 1;
        let mut fuel = vec![1; trial.size];
        let mut cost = vec![1; trial.size];
        cost[last - 1] = 2;
        fuel[last] = 2;

        let start = trial.time("only the last station works", || {
            starting_station(&fuel, &cost)
        });
        equal(start, Some(last));
    });
}
