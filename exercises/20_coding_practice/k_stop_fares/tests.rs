use super::cheapest;
use counted::at_most;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::cases;

type Flight = (usize, usize, u32);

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
fn handles_huge_stop_limit() {
    large("stop limits of usize::MAX and 2^32", u64::MAX, || {
        for to in [2, 3] {
            check(4, &[(1, 2, 3), (1, 0, 0), (0, 1, 0)], 0, to, usize::MAX);
        }
        check(3, &[(0, 1, 1), (1, 2, 1)], 0, 2, 1 << 32);
    });
}

#[test]
fn random_networks_match_brute_force() {
    cases(1_000, |rng| {
        let n = 2 + rng.size() / 20;
        let flights = rng.vec(3 * n, |rng| {
            (rng.below(n), rng.below(n), *rng.pick(&[0, 1, 2, 9, 30]))
        });
        check(n, &flights, rng.below(n), rng.below(n), rng.below(4));
    });
}

#[test]
fn does_not_enumerate_trips() {
    large(
        "61 airports in a line, with two flights from each to the next",
        4 * 120 * 62,
        || {
            equal(
                cheapest(
                    61,
                    &(0..60)
                        .flat_map(|i| [(i, i + 1, 3), (i, i + 1, 2)])
                        .collect(),
                    0,
                    60,
                    59,
                ),
                Some(120),
            )
        },
    );
    for (to, expected) in [(60, Some(60)), (61, None)] {
        large(
            &format!(
                "61 airports in a line with two equal flights per hop, plus an isolated one: \
                 destination {to}"
            ),
            4 * 120 * 63,
            move || {
                let flights = (0..120).map(|i| (i / 2, i / 2 + 1, 1)).collect();
                equal(cheapest(62, &flights, 0, to, 60), expected);
            },
        );
    }
}

#[test]
fn handles_trips_with_many_stops() {
    for (stops, expected) in [(257, None), (258, Some(259)), (usize::MAX, Some(259))] {
        large(
            &format!("260 airports in a line, with at most {stops} stops"),
            4 * 259 * 261,
            move || {
                let flights = (0..259).rev().map(|i| (i, i + 1, 1)).collect();
                equal(cheapest(260, &flights, 0, 259, stops), expected);
            },
        );
    }
    large("70,000 airports", u64::MAX, || {
        check(
            70_000,
            &[(0, 65_537, 5), (1, 2, 1), (65_537, 2, 5)],
            0,
            2,
            1,
        )
    });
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
        all_trips(flights, from, to, stops.min(n) + 1),
        || {
            at_most((4 * flights.len() * (n + 1)) as u64, || {
                cheapest(n, &flights.to_vec().into(), from, to, stops)
            })
        },
    );
}
