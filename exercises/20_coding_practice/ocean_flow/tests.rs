use super::reaches_both;
use counted::Probe;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::{Rng, cases};

#[test]
fn water_flows_downhill() {
    check(grid("12 43"));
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
    check(vec![vec![1, 1 << 31], vec![u32::MAX.into(), 2]]);
    let top = u64::from(u32::MAX);
    check(vec![vec![top - 1, top], vec![top, top]]);
}

#[test]
fn random_maps_match_brute_force() {
    cases(600, |rng| check(random_grid(rng, &[0, 1, 2])));
}

#[test]
fn does_not_search_from_every_cell() {
    large("120 by 120 equal cells", 576_000, || {
        equal(
            reaches_both(&watched(&vec![vec![1; 120]; 120])).len(),
            14_400,
        )
    });
    large("120 by 120 cells, a flat basin with a rim", 576_000, || {
        let mut map = vec![vec![1; 120]; 120];
        for row in &mut map[1..119] {
            row[1..119].fill(0);
        }
        equal(reaches_both(&watched(&map)).len(), 476);
    });
    for (rows, columns) in [(303, 15), (15, 303)] {
        large(
            &format!("{rows} by {columns} cells, a level canal that winds from ocean to ocean"),
            40 * 303 * 15,
            move || {
                let height = |r: usize, c: usize| {
                    let (along, across) = if rows > columns { (r, c) } else { (c, r) };
                    u64::from(!matches!(
                        (along % 4, across),
                        (1 | 3, 1..=13) | (0, 1) | (2, 13)
                    ))
                };
                let map: Vec<_> = (0..rows)
                    .map(|r| probes((0..columns).map(|c| height(r, c))))
                    .collect();
                let got = reaches_both(&map);
                equal(got.len(), rows * columns);
                for (i, cell) in got.into_iter().enumerate() {
                    equal(cell, (i / columns, i % columns));
                }
            },
        );
    }
}

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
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

fn watched(cells: &[Vec<u64>]) -> Vec<Vec<Probe<u64>>> {
    cells.iter().map(|row| probes(row.clone())).collect()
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

fn check(map: Vec<Vec<u64>>) {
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
        format_args!("reaches_both({map:?})"),
        (0..cells.len())
            .filter(|&i| seas[i] == 3)
            .map(place)
            .collect(),
        || reaches_both(&watched(&map)),
    );
}
