use super::known_by_all;
use counted::{Budget, expect};

/// Returns your result for `n` people, where `edges` says who knows whom.
#[track_caller]
fn ask(n: usize, edges: &[(usize, usize)]) -> Option<usize> {
    let questions = Budget::new(3 * n as u64, "calls to `knows` (three per person)");
    known_by_all(n, |a, b| {
        assert!(
            a < n && b < n,
            "you called knows({a}, {b}), but there are only {n} people"
        );
        assert!(
            a != b,
            "you called knows({a}, {b}), but the two people must be different"
        );
        questions.spend();
        edges.contains(&(a, b))
    })
}

#[track_caller]
fn check(n: usize, edges: &[(usize, usize)], expected: Option<usize>) {
    expect!(
        ask(n, edges),
        expected,
        "{n} people, who knows whom: {edges:?}; the person known by all"
    );
}

#[test]
fn finds_celebrity() {
    check(3, &[(0, 1), (0, 2), (1, 2)], Some(2));
    check(3, &[(1, 0), (2, 0), (1, 2), (2, 1)], Some(0));
    check(2, &[(0, 1)], Some(1));
}

#[test]
fn celebrity_knows_no_one() {
    check(2, &[(0, 1), (1, 0)], None);
    check(3, &[(0, 2), (1, 2), (2, 0)], None);
    check(3, &[(1, 0), (2, 0), (0, 2)], None);
}

#[test]
fn celebrity_is_known_by_everyone() {
    check(3, &[(0, 2)], None);
    check(3, &[(1, 2)], None);
    check(2, &[], None);
}

#[test]
fn single_person_is_the_celebrity() {
    check(1, &[], Some(0));
}

#[test]
fn returns_none_for_zero_people() {
    check(0, &[], None);
}

#[test]
fn all_small_graphs_match_brute_force() {
    for n in 0..=4 {
        let pairs: Vec<(usize, usize)> = (0..n * n)
            .map(|i| (i / n, i % n))
            .filter(|(a, b)| a != b)
            .collect();
        for code in 0..1_u32 << pairs.len() {
            let edges: Vec<(usize, usize)> = (0..pairs.len())
                .filter(|i| code >> i & 1 == 1)
                .map(|i| pairs[i])
                .collect();
            let is_known = |p: usize| {
                (0..n).all(|other| {
                    other == p || edges.contains(&(other, p)) && !edges.contains(&(p, other))
                })
            };
            check(n, &edges, (0..n).find(|&p| is_known(p)));
        }
    }
}

#[test]
fn makes_at_most_three_queries_per_person() {
    let n = 1_000;
    for known in [0, 1, 499, 998, 999] {
        // Everyone knows `known`, and some people also know each other.
        for others in ["nobody else", "those after them", "those before them"] {
            let questions = Budget::new(3_000, "calls to `knows` for 1,000 people");
            expect!(
                known_by_all(n, |a, b| {
                    questions.spend();
                    let more = match others {
                        "nobody else" => false,
                        "those after them" => a < b,
                        _ => b < a,
                    };
                    b == known || a != known && more
                }),
                Some(known),
                "1,000 people who all know {known} and {others}: the answer"
            );
        }
    }
}

#[test]
fn one_exception_among_many_people_is_found() {
    for (known, other) in [(0, 999), (999, 0), (500, 777), (999, 998)] {
        for exception in [(known, other), (other, known)] {
            let questions = Budget::new(3_000, "calls to `knows` for 1,000 people");
            expect!(
                known_by_all(1_000, |a, b| {
                    questions.spend();
                    (b == known || a != known && a > b) != ((a, b) == exception)
                }),
                None,
                "1,000 people; only knows{exception:?} rules out {known}"
            );
        }
    }
}
