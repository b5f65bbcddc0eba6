use super::queens;
use counted::Budget;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use std::ops::ControlFlow;

#[test]
fn visits_all_placements_in_order() {
    for n in 1..=6 {
        check(n, 100, &[]);
    }
}

#[test]
fn the_empty_board_has_one_placement() {
    check(0, 100, &[]);
    check(0, 1, &[]);
}

#[test]
fn blocked_squares_stay_empty() {
    for square in 0..25 {
        check(5, 100, &[(square / 5, square % 5)]);
    }
    check(1, 100, &[(0, 0)]);
    check(4, 100, &[(3, 0), (3, 1), (3, 2), (3, 3)]);
}

#[test]
fn a_break_ends_the_search() {
    check(4, 1, &[]);
    check(4, 2, &[]);
    check(5, 3, &[]);
    check(1, 1, &[]);
}

#[test]
fn larger_boards_have_the_known_counts() {
    for (n, count) in [(7, 40), (8, 92)] {
        expect(format_args!("the placements of {n} queens"), count, || {
            visited(n, 1_000, &|_, _| true).len()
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
                visited(30, 100, &|row, column| only[row] == column),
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
                        || visited(30, 100, &|row, column| only[row] == column).len(),
                    );
                }
            }
        },
    );
}

#[test]
fn finds_first_placement_quickly() {
    large("the first placement of 17 queens", u64::MAX, || {
        let first = vec![0, 2, 4, 1, 7, 10, 14, 6, 15, 13, 16, 3, 5, 8, 11, 9, 12];
        equal(visited(17, 1, &|_, _| true), vec![first])
    });
}

/// Returns the placements visited if the visitor breaks on visit number `most`.
fn visited(n: usize, most: usize, free: &dyn Fn(usize, usize) -> bool) -> Vec<Vec<usize>> {
    let budget = Budget::new(2_000_000, "calls to free");
    let mut all = Vec::new();
    let flow = queens(
        n,
        &|row, column| {
            budget.spend();
            free(row, column)
        },
        &mut |placed| {
            assert!(
                all.len() < most,
                "expected no visit after Break, got {placed:?}"
            );
            assert!(
                placed.len() == n && at_peace(placed),
                "expected {n} non-attacking queens, got {placed:?}"
            );
            all.push(placed.to_vec());
            if all.len() == most {
                ControlFlow::Break(())
            } else {
                ControlFlow::Continue(())
            }
        },
    );
    equal(
        flow,
        if all.len() == most {
            ControlFlow::Break(())
        } else {
            ControlFlow::Continue(())
        },
    );
    all
}

fn at_peace(placed: &[usize]) -> bool {
    (0..placed.len())
        .all(|b| (0..b).all(|a| placed[a] != placed[b] && placed[a].abs_diff(placed[b]) != b - a))
}

fn check(n: usize, most: usize, blocked: &[(usize, usize)]) {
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
    all.truncate(most);
    expect(
        format_args!("{n} queens, blocked {blocked:?}, Break at visit {most}"),
        all,
        || visited(n, most, &free),
    );
}
