use super::cheapest;
use counted::{at_most, big_stack, ends};
use seeded::cases;
use std::fmt::{Arguments, Debug};

/// Makes a call on a small input, and names the input if the call panics.
fn run<T>(what: Arguments, call: impl FnOnce() -> T) -> T {
    struct Note<'a>(Arguments<'a>);
    impl Drop for Note<'_> {
        fn drop(&mut self) {
            if std::thread::panicking() {
                eprintln!("the test was at: {}", self.0);
            }
        }
    }
    let _note = Note(what);
    at_most(1_000_000, call)
}

#[track_caller]
fn expect<T: PartialEq + Debug>(what: Arguments, expected: T, call: impl FnOnce() -> T) {
    let got = run(what, call);
    assert!(
        got == expected,
        "{what}: expected {expected:?}, got {got:?}"
    );
}

/// Runs a test on a large input, and ends it after `steps` counted steps.
fn large(what: &str, steps: u64, test: impl FnOnce() + Send + 'static) {
    let what = what.to_string();
    ends(move |doing| {
        doing.note(|| what.clone());
        big_stack(|| at_most(steps, test));
    });
}

#[track_caller]
fn equal<T: PartialEq + Debug>(got: T, expected: T) {
    assert!(got == expected, "expected {expected:?}, got {got:?}");
}

type Flight = (usize, usize, u32);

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

#[test]
fn stops_are_the_airports_in_between() {
    for stops in [0, 1] {
        check(3, &[(0, 1, 5), (1, 2, 5), (0, 2, 20)], 0, 2, stops);
    }
}

#[test]
fn staying_is_free_and_flights_have_a_direction() {
    check(1, &[], 0, 0, 0);
    check(2, &[(0, 1, 5)], 1, 0, 1);
    check(2, &[], 0, 1, 0);
}

#[test]
fn a_dearer_arrival_with_fewer_stops_may_win() {
    check(
        5,
        &[(0, 1, 1), (1, 2, 1), (0, 2, 5), (2, 3, 1), (3, 4, 1)],
        0,
        4,
        2,
    );
}

#[test]
fn totals_may_be_large() {
    check(3, &[(0, 1, u32::MAX), (1, 2, u32::MAX)], 0, 2, 1);
    check(2, &[(0, 1, u32::MAX)], 0, 1, 0);
}

#[test]
fn the_limit_may_be_huge() {
    large("usize::MAX stops, and 2^32", u64::MAX, || {
        for to in [2, 3] {
            check(4, &[(1, 2, 3), (1, 0, 0), (0, 1, 0)], 0, to, usize::MAX);
        }
        check(3, &[(0, 1, 1), (1, 2, 1)], 0, 2, 1 << 32);
    });
}

#[test]
fn random_networks_agree_with_all_trips() {
    cases(1_000, |rng| {
        let n = 2 + rng.size() / 20;
        let flights = rng.vec(3 * n, |rng| {
            (rng.below(n), rng.below(n), *rng.pick(&[0, 1, 2, 9, 30]))
        });
        check(n, &flights, rng.below(n), rng.below(n), rng.below(4));
    });
}

#[test]
fn trips_are_not_tried_one_by_one() {
    large(
        "61 airports in a row, with two flights to each next one",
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
            &format!("61 airports in a row with two equal flights each, and one apart: to {to}"),
            4 * 120 * 63,
            move || {
                let flights = (0..120).map(|i| (i / 2, i / 2 + 1, 1)).collect();
                equal(cheapest(62, &flights, 0, to, 60), expected);
            },
        );
    }
}

#[test]
fn a_trip_may_have_many_stops() {
    for (stops, expected) in [(257, None), (258, Some(259)), (usize::MAX, Some(259))] {
        large(
            &format!("along 260 airports in a row, with at most {stops} stops"),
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
