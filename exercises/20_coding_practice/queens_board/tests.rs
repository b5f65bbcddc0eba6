use super::queens;
use counted::Budget;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use std::ops::ControlFlow;

#[test]
fn solves_the_example() {
    expect(
        format_args!("the placements of 4 queens"),
        vec![vec![1, 3, 0, 2], vec![2, 0, 3, 1]],
        || placements(4, &|_, _| true),
    );
}

#[test]
fn finds_all_placements() {
    for n in 1..=6 {
        check(n, &[]);
    }
}

#[test]
fn the_empty_board_has_one_placement() {
    check(0, &[]);
}

#[test]
fn blocked_squares_stay_empty() {
    for square in 0..25 {
        check(5, &[(square / 5, square % 5)]);
    }
    check(1, &[(0, 0)]);
    check(4, &[(3, 0), (3, 1), (3, 2), (3, 3)]);
}

#[test]
fn larger_boards_have_the_known_counts() {
    for (n, count) in [(7, 40), (8, 92)] {
        expect(format_args!("the placements of {n} queens"), count, || {
            placements(n, &|_, _| true).len()
        });
    }
}

#[test]
fn handles_large_boards() {
    large(
        "30 queens, with one free square in each row",
        u64::MAX,
        || {
            let only: Vec<usize> = (1..30).step_by(2).chain((0..30).step_by(2)).collect();
            equal(
                placements(30, &|row, column| only[row] == column),
                vec![only],
            );
        },
    );
    large(
        "30 queens, where some free squares attack each other",
        u64::MAX,
        || {
            let start: Vec<usize> = (1..30).step_by(2).chain((0..30).step_by(2)).collect();
            for (a, b) in (0..30).flat_map(|b| (0..b).map(move |a| (a, b))) {
                let (mut swapped, mut repeated) = (start.clone(), start.clone());
                swapped.swap(a, b);
                repeated[a] = start[b];
                for only in [swapped, repeated] {
                    expect(
                        format_args!("the number of placements if only {only:?} is free"),
                        usize::from(at_peace(&only)),
                        || placements(30, &|row, column| only[row] == column).len(),
                    );
                }
            }
        },
    );
}

#[test]
fn abandons_invalid_placements_early() {
    large("the number of placements of 10 queens", u64::MAX, || {
        equal(placements(10, &|_, _| true).len(), 724)
    });
}

/// Returns the placements in sorted order.
fn placements(n: usize, free: &dyn Fn(usize, usize) -> bool) -> Vec<Vec<usize>> {
    let budget = Budget::new(2_000_000, "calls to free");
    let mut all = queens.results(n, &|row, column| {
        budget.spend();
        free(row, column)
    });

    for placed in &all {
        assert!(
            placed.len() == n && at_peace(placed),
            "expected {n} non-attacking queens, got {placed:?}"
        );
    }
    all.sort();
    all
}

fn at_peace(placed: &[usize]) -> bool {
    (0..placed.len())
        .all(|b| (0..b).all(|a| placed[a] != placed[b] && placed[a].abs_diff(placed[b]) != b - a))
}

fn check(n: usize, blocked: &[(usize, usize)]) {
    let free = |row, column| !blocked.contains(&(row, column));
    let mut all: Vec<Vec<usize>> = vec![vec![]];
    for row in 0..n {
        all = all
            .iter()
            .flat_map(|start| {
                (0..n)
                    .filter(|c| free(row, *c) && !start.contains(c))
                    .map(|c| [&start[..], &[c]].concat())
            })
            .collect();
    }
    all.retain(|placed| at_peace(placed));

    expect(format_args!("{n} queens, blocked {blocked:?}"), all, || {
        placements(n, &free)
    });
}

/// Lets the tests call a function that either returns its results or passes them to a callback.
trait Answer<Form> {
    fn results(self, n: usize, free: &dyn Fn(usize, usize) -> bool) -> Vec<Vec<usize>>;
}

struct Returns;
struct Visits;

impl<F: Fn(usize, &dyn Fn(usize, usize) -> bool) -> Vec<Vec<usize>>> Answer<Returns> for F {
    fn results(self, n: usize, free: &dyn Fn(usize, usize) -> bool) -> Vec<Vec<usize>> {
        self(n, free)
    }
}

impl<F> Answer<Visits> for F
where
    F: Fn(
        usize,
        &dyn Fn(usize, usize) -> bool,
        &mut dyn FnMut(&[usize]) -> ControlFlow<()>,
    ) -> ControlFlow<()>,
{
    fn results(self, n: usize, free: &dyn Fn(usize, usize) -> bool) -> Vec<Vec<usize>> {
        let mut all = Vec::new();
        let _ = self(n, free, &mut |result| {
            all.push(result.to_owned());
            ControlFlow::Continue(())
        });
        all
    }
}
