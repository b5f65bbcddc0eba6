use super::largest_square;
use counted::Probe;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::{Rng, cases};

#[test]
fn returns_side_length_of_square() {
    check(grid("0111 1111 1101"));
    check(grid("1111"));
}

#[test]
fn each_corner_must_be_free() {
    for text in ["01 11", "10 11", "11 01", "11 10"] {
        check(grid(text));
    }
}

#[test]
fn includes_first_row_and_column() {
    check(grid("01 00"));
    check(grid("00 10"));
}

#[test]
fn returns_zero_without_ones() {
    check(vec![]);
    check(vec![vec![]]);
    check(grid("00"));
}

#[test]
fn random_grids_match_brute_force() {
    cases(800, |rng| check(random_grid(rng, &[0, 1, 1, 1, 1, 1])));
}

#[test]
fn no_square_is_tested_cell_by_cell() {
    large("300 by 300 ones", 900_000, || {
        equal(largest_square(&watched(&vec![vec![1; 300]; 300])), 300)
    });
    large(
        "300 by 300 ones, with a 0 in every 100th row and column",
        900_000,
        || {
            let plan: Vec<_> = (1..=300)
                .map(|r| probes((1..=300).map(|c| u64::from(r % 100 + c % 100 > 0))))
                .collect();
            equal(largest_square(&plan), 99);
        },
    );
    large("100 by 100 zeros", 100_000, || {
        equal(largest_square(&watched(&vec![vec![0; 100]; 100])), 0)
    });
    for (rows, columns) in [(2, 66_000), (66_000, 2)] {
        large(
            &format!("{rows} by {columns} zeros, except for 2 by 2 ones at the end"),
            1_320_000,
            move || {
                let mut plan = vec![vec![0; columns]; rows];
                for row in &mut plan[rows - 2..] {
                    row[columns - 2..].fill(1);
                }
                equal(largest_square(&watched(&plan)), 2);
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

fn check(plan: Vec<Vec<u64>>) {
    let fits = |side: usize| {
        plan.windows(side).any(|rows| {
            (side..=rows[0].len())
                .any(|end| rows.iter().all(|row| !row[end - side..end].contains(&0)))
        })
    };
    expect(
        format_args!("largest_square({plan:?})"),
        (1..=plan.len()).filter(|&side| fits(side)).count(),
        || largest_square(&watched(&plan)),
    );
}
