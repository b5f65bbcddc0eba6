use super::find_itinerary;
use counted::big_stack;
use counted::problem::{expect, large, same_items};
use seeded::cases;

fn brute_force<'a>(tickets: &[(&'a str, &'a str)], start: &'a str) -> Option<Vec<&'a str>> {
    if tickets.is_empty() {
        return Some(vec![start]);
    }
    let routes = (0..tickets.len())
        .filter(|&i| tickets[i].0 == start)
        .filter_map(|i| brute_force(&[&tickets[..i], &tickets[i + 1..]].concat(), tickets[i].1));
    routes.min().map(|rest| [vec![start], rest].concat())
}

fn check(tickets: &[(&str, &str)], start: &str) {
    expect(
        format_args!("find_itinerary({tickets:?}, {start:?})"),
        brute_force(tickets, start),
        || find_itinerary(tickets, start),
    );
}

#[test]
fn solves_the_example() {
    let tickets = [("DEN", "BOS"), ("DEN", "SEA"), ("SEA", "DEN")];
    expect(
        format_args!("find_itinerary({tickets:?}, \"DEN\")"),
        Some(vec!["DEN", "SEA", "DEN", "BOS"]),
        || find_itinerary(&tickets, "DEN"),
    );
}

#[test]
fn stays_at_the_start_without_tickets() {
    check(&[], "A");
}

#[test]
fn prefers_the_smallest_itinerary() {
    check(&[("A", "C"), ("C", "A"), ("A", "B"), ("B", "A")], "A");
}

#[test]
fn saves_a_dead_end_for_last() {
    check(&[("DEN", "BOS"), ("DEN", "SEA"), ("SEA", "DEN")], "DEN");
}

#[test]
fn uses_identical_tickets_and_loops() {
    check(&[("A", "B"), ("B", "A"), ("A", "B"), ("B", "B")], "A");
}

#[test]
fn rejects_unreachable_tickets() {
    check(&[("B", "C")], "A");
    check(&[("A", "B"), ("C", "C")], "A");
}

#[test]
fn rejects_two_dead_ends() {
    check(&[("A", "B"), ("A", "C")], "A");
}

#[test]
fn random_tickets_match_brute_force() {
    cases(400, |rng| {
        let stops = rng.vec(1 + rng.size() / 14, |rng| *rng.pick(&["A", "B", "C", "D"]));
        let mut tickets: Vec<(&str, &str)> = stops.windows(2).map(|w| (w[0], w[1])).collect();
        rng.shuffle(&mut tickets);
        if rng.chance(0.4) {
            tickets.pop();
        }
        check(&tickets, stops[0]);
    });
}

#[test]
fn unrelated_tickets_match_brute_force() {
    let airports = ["A", "AB", "B", "a"];
    cases(1_000, |rng| {
        let tickets = rng.vec(2 + rng.size() / 25, |rng| {
            (*rng.pick(&airports), *rng.pick(&airports))
        });
        check(&tickets, airports[rng.below(4)]);
    });
}

#[test]
fn handles_a_long_itinerary() {
    large(
        "30,000 tickets that must come before 30 round trips",
        || {
            let names: Vec<String> = (0..30_030).map(|i| format!("X{i:05}")).collect();
            let mut route = vec!["A"];
            route.extend(names[30..].iter().map(String::as_str));
            route.extend(["A", "B"]);
            route.extend(names[..30].iter().flat_map(|name| [name.as_str(), "B"]));
            let tickets: Vec<(&str, &str)> = route.windows(2).rev().map(|w| (w[0], w[1])).collect();
            let got = big_stack(|| find_itinerary(&tickets, "A"));
            same_items(&got.expect("expected an itinerary, got None"), &route);
        },
    );
}

#[test]
fn handles_many_departures_from_one_airport() {
    large("15,000 round trips from one airport", || {
        let names: Vec<String> = (0..15_000).map(|i| format!("X{i:05}")).collect();
        let mut route = vec!["A"];
        route.extend(names.iter().flat_map(|name| [name.as_str(), "A"]));
        let tickets: Vec<(&str, &str)> = route.windows(2).rev().map(|w| (w[0], w[1])).collect();
        let got = big_stack(|| find_itinerary(&tickets, "A"));
        same_items(&got.expect("expected an itinerary, got None"), &route);
    });
    large("120,000 tickets from A to A", || {
        let got = big_stack(|| find_itinerary(&vec![("A", "A"); 120_000], "A"));
        same_items(
            &got.expect("expected an itinerary, got None"),
            &vec!["A"; 120_001],
        );
    });
}
