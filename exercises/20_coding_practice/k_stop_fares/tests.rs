use super::cheapest;
use counted::CountedVec;
use counted::problem::{equal, expect, large};
use seeded::cases;

type Flight = (usize, usize, u32);

#[test]
fn solves_the_example() {
    let flights = [(0, 1, 5), (1, 2, 5), (0, 2, 20)];
    expect(
        format_args!("cheapest(3, {flights:?}, 0, 2, 1)"),
        Some(10),
        || call(cheapest, 3, &flights, 0, 2, 1),
    );
}

#[test]
fn counts_intermediate_airports_as_stops() {
    for stops in [0, 1] {
        check(3, &[(0, 1, 5), (1, 2, 5), (0, 2, 20)], 0, 2, stops);
    }
}

#[test]
fn same_airport_is_free_and_flights_are_directed() {
    check(1, &[], 0, 0, 0);
    check(2, &[(0, 1, 5)], 1, 0, 1);
    check(2, &[], 0, 1, 0);
    check(4, &[(1, 2, 3), (1, 0, 0), (0, 1, 0)], 0, 3, 3);
}

#[test]
fn costlier_route_with_fewer_stops_can_win() {
    check(
        5,
        &[(0, 1, 1), (1, 2, 1), (0, 2, 5), (2, 3, 1), (3, 4, 1)],
        0,
        4,
        2,
    );
}

#[test]
fn handles_large_totals() {
    check(3, &[(0, 1, u32::MAX), (1, 2, u32::MAX)], 0, 2, 1);
    check(2, &[(0, 1, u32::MAX)], 0, 1, 0);
}

#[test]
fn random_networks_match_brute_force() {
    cases(1_000, |rng| {
        let n = 2 + rng.size() / 20;
        let flights = rng.vec(3 * n, |rng| {
            (rng.below(n), rng.below(n), *rng.pick(&[0, 1, 2, 9, 30]))
        });
        check(n, &flights, rng.below(n), rng.below(n), rng.below(n.min(4)));
    });
}

#[test]
fn handles_trips_with_many_stops() {
    for (stops, expected) in [(257, None), (258, Some(259))] {
        large(
            &format!("260 airports in a line, with at most {stops} stops"),
            move || {
                let flights = Vec::from_iter((0..259).rev().map(|i| (i, i + 1, 1)));
                equal(call(cheapest, 260, &flights, 0, 259, stops), expected);
            },
        );
    }
    large("70,000 airports", || {
        check(
            70_000,
            &[(0, 65_537, 5), (1, 2, 1), (65_537, 2, 5)],
            0,
            2,
            1,
        )
    });
}

#[test]
fn does_not_enumerate_trips() {
    large(
        "61 airports in a line, with two flights from each to the next",
        || {
            let flights = Vec::from_iter((0..60).flat_map(|i| [(i, i + 1, 3), (i, i + 1, 2)]));
            equal(call(cheapest, 61, &flights, 0, 60, 59), Some(120));
        },
    );
    for (to, expected) in [(60, Some(60)), (61, None)] {
        let input = format!(
            "61 airports in a line with two equal flights per hop, plus an isolated one: \
             destination {to}"
        );
        large(&input, move || {
            let flights = Vec::from_iter((0..120).map(|i| (i / 2, i / 2 + 1, 1)));
            equal(call(cheapest, 62, &flights, 0, to, 60), expected);
        });
    }
}

fn all_trips(flights: &[Flight], at: usize, to: usize, left: usize) -> Option<u64> {
    if at == to {
        return Some(0);
    }
    flights
        .iter()
        .filter(|f| left > 0 && f.0 == at)
        .filter_map(|f| Some(u64::from(f.2) + all_trips(flights, f.1, to, left - 1)?))
        .min()
}

fn check(n: usize, flights: &[Flight], from: usize, to: usize, stops: usize) {
    expect(
        format_args!("cheapest({n}, {flights:?}, {from}, {to}, {stops})"),
        all_trips(flights, from, to, stops + 1),
        || call(cheapest, n, flights, from, to, stops),
    );
}

fn call<L: List + ?Sized>(
    answer: fn(usize, &L, usize, usize, usize) -> Option<u64>,
    n: usize,
    flights: &[Flight],
    from: usize,
    to: usize,
    stops: usize,
) -> Option<u64> {
    answer(n, &L::of(flights), from, to, stops)
}

/// Lets the tests call a function that takes either a slice or a `CountedVec`.
trait List {
    fn of(items: &[Flight]) -> Box<Self>;
}

impl List for [Flight] {
    fn of(items: &[Flight]) -> Box<Self> {
        items.into()
    }
}

impl List for CountedVec<Flight> {
    fn of(items: &[Flight]) -> Box<Self> {
        Box::new(items.to_vec().into())
    }
}
