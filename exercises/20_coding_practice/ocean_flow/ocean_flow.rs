//! # Pacific Atlantic Water Flow
//!
//! One ocean borders the top and left edges of a map, and another borders the bottom and right
//! edges. From which cells can rainwater reach both? Implement `reaches_both`.
//!
//! 1. Water flows to any cell that shares a side and has the same or a lower height. From a cell on
//!    an edge of the map, it flows into the ocean on that edge.
//! 2. Return each cell from which water reaches both oceans once, as `(row, column)`, in any order.
//! 3. All rows have the same length, and the map may have no cells.
//! 4. Take O(n) time for `n` cells.
//!
//! Example: the rows `1 2` and `4 3` return `[(0, 1), (1, 0), (1, 1)]`. From the 1, water reaches
//! only the first ocean.
//!
//! Before you start: there are many cells but only two oceans. Where should a search start?
//!
//! How it's tested: the tests cover examples, 600 random maps, and maps of up to 14,400 cells,
//! which are timed against small ones. The stack is 256 MiB for those, so recursion is fine.

/// Returns the cells from which water reaches both oceans.
pub fn reaches_both(heights: &[Vec<u32>]) -> Vec<(usize, usize)> {
    todo!("step 1: find the cells that drain into each ocean, then intersect the two sets")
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
