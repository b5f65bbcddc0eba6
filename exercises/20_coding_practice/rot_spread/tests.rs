use super::{Cell, minutes};
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect, large};
use seeded::{Rng, cases};

#[test]
fn rot_spreads_one_cell_per_minute() {
    let row = [vec![Cell::Rotten, Cell::Fresh, Cell::Fresh]];
    expect(format_args!("minutes({row:?})"), Some(2), || minutes(&row));

    for text in ["211", "112", "2 1 1", "11 12"] {
        check(grid(text));
    }
}

#[test]
fn all_rotten_cells_spread_at_once() {
    check(grid("21112"));
}

#[test]
fn returns_zero_when_nothing_is_fresh() {
    check(vec![]);
    check(vec![vec![]]);
    check(grid("0"));
    check(grid("20"));
}

#[test]
fn returns_none_for_unreachable_orange() {
    check(grid("1"));
    check(grid("20 01"));
}

#[test]
fn random_grids_match_simulation() {
    cases(1_000, |rng| check(random_grid(rng, &[0, 1, 1, 1, 1, 2])));
}

#[test]
fn searches_grid_once() {
    grows(LINEAR, 256, 40_000, "cells", |trial| {
        let mut cells = corridor(trial.size.isqrt());
        let length = cells.iter().flatten().filter(|&&cell| cell == 1).count();
        cells[0][0] = 2;
        let grid = oranges(&cells);
        let got = trial.time("a winding corridor with rot at one end", || minutes(&grid));
        equal(got, Some(length - 1));

        let mut cells = vec![vec![1; trial.size / 8]; 8];
        cells[0].fill(2);
        let grid = oranges(&cells);
        let got = trial.time("eight rows, the first of which is rotten", || {
            minutes(&grid)
        });
        equal(got, Some(7));
    });

    for (rows, columns) in [(1, 66_000), (300, 1)] {
        large(
            &format!("{rows} by {columns} cells, only the last one rotten"),
            move || {
                let mut cells = vec![vec![1; columns]; rows];
                cells[rows - 1][columns - 1] = 2;
                equal(minutes(&oranges(&cells)), Some(rows * columns - 1));
            },
        );
    }
}

/// Parses a grid of digits whose rows are separated by spaces.
fn grid(text: &str) -> Vec<Vec<u64>> {
    let row = |row: &str| row.bytes().map(|b| u64::from(b - b'0')).collect();
    text.split_whitespace().map(row).collect()
}

fn random_grid(rng: &mut Rng, values: &[u64]) -> Vec<Vec<u64>> {
    let most = 2 + rng.size() / 22;
    let (rows, columns) = (rng.range(1..=most), rng.range(1..=most));
    rng.vec(rows, |rng| rng.vec(columns, |rng| *rng.pick(values)))
}

/// Converts the digits 0, 1 and 2 to empty, fresh and rotten cells.
fn oranges(digits: &[Vec<u64>]) -> Vec<Vec<Cell>> {
    let cell = |&digit: &u64| [Cell::Empty, Cell::Fresh, Cell::Rotten][digit as usize];
    digits
        .iter()
        .map(|row| row.iter().map(cell).collect())
        .collect()
}

/// Returns all pairs of adjacent cells, in both directions. Cells are numbered in row-major order.
fn touching(cells: &[Vec<u64>]) -> Vec<(usize, usize)> {
    let width = cells.first().map_or(0, Vec::len);
    let mut pairs = Vec::new();
    for i in 0..cells.len() * width {
        if i % width > 0 {
            pairs.extend([(i, i - 1), (i - 1, i)]);
        }
        if i >= width {
            pairs.extend([(i, i - width), (i - width, i)]);
        }
    }
    pairs
}

/// Builds a square grid with a corridor of ones winding from the top left corner.
fn corridor(side: usize) -> Vec<Vec<u64>> {
    let open = |r: usize, c: usize| match r % 4 {
        1 => c == side - 1,
        3 => c == 0,
        _ => true,
    };
    (0..side)
        .map(|r| (0..side).map(|c| u64::from(open(r, c))).collect())
        .collect()
}

fn check(cells: Vec<Vec<u64>>) {
    let (mut now, pairs, mut time) = (cells.concat(), touching(&cells), 0);
    loop {
        let before = now.clone();
        for &(a, b) in &pairs {
            if (before[a], before[b]) == (2, 1) {
                now[b] = 2;
            }
        }
        if now == before {
            break;
        }
        time += 1;
    }
    expect(
        format_args!("minutes of {cells:?} (0 empty, 1 fresh, 2 rotten)"),
        (!now.contains(&1)).then_some(time),
        || minutes(&oranges(&cells)),
    );
}
