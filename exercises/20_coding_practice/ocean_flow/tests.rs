use super::reaches_both;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect};
use seeded::{Rng, cases};

#[test]
fn water_flows_downhill() {
    let map = [vec![1, 2], vec![4, 3]];
    expect(
        format_args!("reaches_both({map:?}), sorted"),
        vec![(0, 1), (1, 0), (1, 1)],
        || sorted_cells(&map),
    );
}

#[test]
fn water_crosses_level_ground() {
    check(grid("111 111 111"));
}

#[test]
fn water_can_follow_winding_path() {
    check(grid("123 894 765"));
    check(grid("567 498 321"));
}

#[test]
fn narrow_maps_touch_both_oceans() {
    check(vec![]);
    check(vec![vec![]]);
    check(grid("312"));
    check(grid("3 1 2"));
    check(vec![vec![], vec![]]);
}

#[test]
fn handles_large_heights() {
    check(vec![vec![1, 1 << 31], vec![u32::MAX, 2]]);
    let top = u32::MAX;
    check(vec![vec![top - 1, top], vec![top, top]]);
}

#[test]
fn random_maps_match_brute_force() {
    cases(600, |rng| check(random_grid(rng, &[0, 1, 2])));
}

#[test]
fn does_not_search_from_every_cell() {
    grows(LINEAR, 256, 14_400, "cells", |trial| {
        let side = trial.size.isqrt();
        let mut map = vec![vec![1_u32; side]; side];
        equal(
            trial.time("level ground", || reaches_both(&map)).len(),
            side * side,
        );

        for row in &mut map[1..side - 1] {
            row[1..side - 1].fill(0);
        }
        let rim = trial.time("a flat basin with a rim", || reaches_both(&map));
        equal(rim.len(), 4 * (side - 1));

        let length = trial.size / 192 * 4 + 3;
        for (rows, columns) in [(length, 15), (15, length)] {
            let height = |r: usize, c: usize| {
                let (along, across) = if columns == 15 { (r, c) } else { (c, r) };
                u32::from(!matches!(
                    (along % 4, across),
                    (1 | 3, 1..=13) | (0, 1) | (2, 13)
                ))
            };
            let map: Vec<Vec<u32>> = (0..rows)
                .map(|r| (0..columns).map(|c| height(r, c)).collect())
                .collect();

            let input = "a level canal that winds from ocean to ocean";
            let got = trial.time(input, || sorted_cells(&map));
            equal(got.len(), rows * columns);
            for (i, cell) in got.into_iter().enumerate() {
                equal(cell, (i / columns, i % columns));
            }
        }
    });
}

/// Returns your result in ascending order.
fn sorted_cells(map: &[Vec<u32>]) -> Vec<(usize, usize)> {
    let mut cells = reaches_both(map);
    cells.sort();
    cells
}

/// Parses a grid of digits whose rows are separated by spaces.
fn grid(text: &str) -> Vec<Vec<u32>> {
    let row = |row: &str| row.bytes().map(|b| u32::from(b - b'0')).collect();
    text.split_whitespace().map(row).collect()
}

fn random_grid(rng: &mut Rng, values: &[u32]) -> Vec<Vec<u32>> {
    let most = 2 + rng.size() / 22;
    let (rows, columns) = (rng.range(1..=most), rng.range(1..=most));
    rng.vec(rows, |rng| rng.vec(columns, |rng| *rng.pick(values)))
}

/// Returns all pairs of adjacent cells, in both directions. Cells are numbered in row-major order.
fn touching(cells: &[Vec<u32>]) -> Vec<(usize, usize)> {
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

fn check(map: Vec<Vec<u32>>) {
    let (cells, pairs, width) = (
        map.concat(),
        touching(&map),
        map.first().map_or(0, Vec::len),
    );
    let place = |i: usize| (i / width, i % width);
    // One bit per ocean.
    let mut seas: Vec<u8> = (0..cells.len())
        .map(place)
        .map(|(r, c)| {
            u8::from(r == 0 || c == 0) + 2 * u8::from(r + 1 == map.len() || c + 1 == width)
        })
        .collect();
    while let Some(&(a, b)) = pairs
        .iter()
        .find(|&&(a, b)| cells[a] >= cells[b] && seas[b] & !seas[a] != 0)
    {
        seas[a] |= seas[b];
    }
    expect(
        format_args!("reaches_both({map:?}), sorted"),
        (0..cells.len())
            .filter(|&i| seas[i] == 3)
            .map(place)
            .collect(),
        || sorted_cells(&map),
    );
}
