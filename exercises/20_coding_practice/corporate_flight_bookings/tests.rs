use super::seats_per_flight;
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, same_items};
use seeded::cases;

fn check(flights: usize, bookings: &[(usize, usize, i32)]) {
    let valid = bookings.iter().all(|b| b.0 <= b.1 && b.1 < flights);
    let total = |flight| {
        bookings
            .iter()
            .filter(|b| (b.0..=b.1).contains(&flight))
            .map(|b| i64::from(b.2))
            .sum()
    };
    expect(
        format_args!("seats_per_flight({flights}, {bookings:?})"),
        valid.then(|| (0..flights).map(total).collect()),
        || seats_per_flight(flights, bookings),
    );
}

#[test]
fn totals_are_zero_without_bookings() {
    check(0, &[]);
    check(3, &[]);
}

#[test]
fn range_includes_both_ends() {
    check(5, &[(1, 3, 4)]);
    check(3, &[(1, 1, 4)]);
}

#[test]
fn booking_can_include_the_last_flight() {
    check(1, &[(0, 0, 2)]);
    check(4, &[(0, 2, 5), (1, 3, 2), (2, 2, -4)]);
}

#[test]
fn handles_cancellations_and_large_totals() {
    check(3, &[(0, 1, 6), (0, 1, -6)]);
    check(3, &[(0, 1, i32::MAX), (0, 0, i32::MAX)]);
    check(3, &[(0, 1, i32::MIN), (1, 1, -1)]);
}

#[test]
fn rejects_invalid_bookings() {
    check(0, &[(0, 0, 1)]);
    for (first, last) in [(2, 1), (0, 3), (3, 3), (0, usize::MAX)] {
        check(3, &[(0, 0, 1), (first, last, 0)]);
    }
}

#[test]
fn random_cases_match_brute_force() {
    cases(1_000, |rng| {
        let flights = 1 + rng.size() / 14;
        let bookings = rng.vec(1 + rng.size() / 20, |rng| {
            let first = rng.below(flights);
            (first, rng.range(first..flights), rng.range(-9..=9))
        });
        check(flights, &bookings);
    });
}

#[test]
fn does_not_visit_every_flight_in_a_range() {
    grows(LINEAR, 500, 64_000, "bookings", |trial| {
        let flights = 2 * trial.size;
        let bookings: Vec<_> = (0..trial.size).map(|i| (i, flights - 1 - i, 1)).collect();
        let rising = 1..=trial.size as i64;
        let expected: Vec<i64> = rising.clone().chain(rising.rev()).collect();

        let totals = trial.time("nested ranges on twice as many flights", || {
            seats_per_flight(flights, &bookings)
        });
        same_items(&totals.unwrap_or_default(), &expected);
    });
}
