use std::collections::VecDeque;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    Empty,
    Fresh,
    Rotten,
}

/// Returns the number of minutes until no cell is fresh (Rotting Oranges).
pub fn minutes(cells: &[Vec<Cell>]) -> Option<usize> {
    let (rows, columns) = (cells.len(), cells.first().map_or(0, Vec::len));
    let mut fresh = vec![vec![false; columns]; rows];
    let mut queue = VecDeque::new();
    for (r, row) in cells.iter().enumerate() {
        for (c, &cell) in row.iter().enumerate() {
            match cell {
                Cell::Empty => {}
                Cell::Fresh => fresh[r][c] = true,
                Cell::Rotten => queue.push_back(((r, c), 0)),
            }
        }
    }
    let mut last = 0;
    while let Some((cell, minute)) = queue.pop_front() {
        last = minute;
        for (r, c) in beside(cell, rows, columns) {
            if std::mem::take(&mut fresh[r][c]) {
                queue.push_back(((r, c), minute + 1));
            }
        }
    }
    fresh.iter().all(|row| !row.contains(&true)).then_some(last)
}

/// Given: returns the neighbors above, below, left and right of a cell that are in bounds.
fn beside(
    (row, column): (usize, usize),
    rows: usize,
    columns: usize,
) -> impl Iterator<Item = (usize, usize)> {
    [
        (row.wrapping_sub(1), column),
        (row + 1, column),
        (row, column.wrapping_sub(1)),
        (row, column + 1),
    ]
    .into_iter()
    .filter(move |&(r, c)| r < rows && c < columns)
}

#[cfg(test)]
mod tests;
