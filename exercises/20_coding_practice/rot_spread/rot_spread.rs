//! # Rotting Oranges
//!
//! Some of the oranges in a crate are rotten, and the rot spreads from all of them at once. How
//! long does it take until no fresh oranges are left? Implement `minutes`.
//!
//! 1. Every minute, a fresh cell rots if it shares a side with a cell that was rotten at the start
//!    of that minute. Empty cells stay empty.
//! 2. Return the number of minutes until no cell is fresh, or `Some(0)` if none is fresh to begin
//!    with.
//! 3. If some cell never rots, return `None`.
//! 4. All rows have the same length, and the grid may have no cells. Take O(n) time for `n` cells.
//!
//! Example: the row rotten, fresh, fresh, fresh, rotten returns `Some(2)`.
//!
//! How it's tested: the tests cover examples; 1,000 random grids, checked against a
//! minute-by-minute simulation; and how the time grows with the grid, for a winding corridor and
//! for a row of rotten cells.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    Empty,
    Fresh,
    Rotten,
}

/// Returns the number of minutes until no cell is fresh (Rotting Oranges).
pub fn minutes(cells: &[Vec<Cell>]) -> Option<usize> {
    todo!("step 1: search from all rotten cells at once")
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
