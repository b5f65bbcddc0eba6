use super::minimum_effort;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect};
use seeded::{Rng, cases};

fn check(heights: &[Vec<u32>], expected: u32) {
    expect(
        format_args!("minimum_effort({heights:?})"),
        expected,
        || minimum_effort(heights),
    );
}

fn reachable(heights: &[Vec<u32>], limit: u32) -> bool {
    let (rows, columns) = (heights.len(), heights[0].len());
    let (mut seen, mut pending) = (vec![(0, 0)], vec![(0_usize, 0_usize)]);
    while let Some((r, c)) = pending.pop() {
        for (y, x) in (0..rows * columns).map(|i| (i / columns, i % columns)) {
            let adjacent = r.abs_diff(y) + c.abs_diff(x) == 1;
            if adjacent && heights[r][c].abs_diff(heights[y][x]) <= limit && !seen.contains(&(y, x))
            {
                seen.push((y, x));
                pending.push((y, x));
            }
        }
    }
    seen.contains(&(rows - 1, columns - 1))
}

/// A valley that runs down and up the even columns, with steps of at most 1.
fn valley(rows: usize, columns: usize) -> Vec<Vec<u32>> {
    let is_wall = |r, c| (c % 4 == 1 && r != rows - 1) || (c % 4 == 3 && r != 0);
    (0..rows)
        .map(|r| {
            (0..columns)
                .map(|c| if is_wall(r, c) { 900 } else { r as u32 % 2 })
                .collect()
        })
        .collect()
}

#[test]
fn solves_the_example() {
    check(&[vec![4, 5, 9], vec![6, 1, 1], vec![7, 5, 3]], 2);
}

#[test]
fn needs_no_effort_without_steps() {
    check(&[], 0);
    check(&[vec![]], 0);
    check(&[vec![8]], 0);
}

#[test]
fn takes_the_steepest_step_not_the_sum() {
    check(&[vec![1, 3, 8, 7]], 5);
    check(&[vec![9], vec![2], vec![3]], 7);
}

#[test]
fn avoids_a_gentle_start_that_ends_steeply() {
    check(&[vec![5, 4], vec![7, 9]], 2);
}

#[test]
fn may_go_up_or_left() {
    let grid = valley(3, 5);
    check(&grid, 1);
    check(
        &Vec::from_iter((0..5).map(|c| grid.iter().map(|row| row[c]).collect())),
        1,
    );
}

#[test]
fn handles_the_largest_step() {
    check(&[vec![0, 1_000_000, 0]], 1_000_000);
}

#[test]
fn random_grids_match_brute_force() {
    cases(150, |rng| {
        let (rows, columns) = (rng.range(1..=4), rng.range(1..=4));
        let heights = rng.vec(rows, |rng| rng.vec(columns, |rng| rng.range(0..=9)));
        check(
            &heights,
            (0..=9).find(|&limit| reachable(&heights, limit)).unwrap(),
        );
    });
}

#[test]
fn handles_a_large_grid() {
    grows(LINEAR, 256, 22_500, "cells", |trial| {
        let side = trial.size.isqrt();
        let heights = valley(side, side / 2 * 2 - 1);
        equal(
            trial.time("a winding valley", || minimum_effort(&heights)),
            1,
        );
    });
}

#[test]
fn handles_many_different_heights() {
    grows(LINEAR, 256, 14_400, "cells", |trial| {
        let side = trial.size.isqrt();
        let last = side - 1;
        let mut heights =
            Rng::new(trial.seed).vec(side, |rng| rng.vec(side, |rng| rng.range(0..300_000)));
        heights[last][last] = 1_000_000;
        // The last step is steeper than any other, so it determines the effort.
        let expected = 1_000_000 - heights[last - 1][last].max(heights[last][last - 1]);

        let input = "random heights, with a peak in the last cell";
        equal(trial.time(input, || minimum_effort(&heights)), expected);
    });
}
