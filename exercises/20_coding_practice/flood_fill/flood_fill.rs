//! # Flood Fill
//!
//! Flood fill is the algorithm behind the paint bucket tool, and behind any search for everything
//! connected to a starting point. Given one cell of a grid, recolor its whole region. Write `fill`.
//!
//! 1. A cell's region consists of all cells that you can reach from it by moving up, down, left or
//!    right through cells of the same color. Diagonal neighbors are not connected.
//! 2. Give the whole region the new color, and change nothing else.
//! 3. The starting cell is inside the image. If the new color equals the old one, change nothing.
//! 4. A region can have any shape, including a corridor of 100,000 cells. Take O(1) time per cell.
//!
//! All rows of an image have the same length. Example: filling `[[1, 1, 0], [0, 1, 0], [1, 0, 0]]`
//! with 7 from row 0, column 0 produces `[[7, 7, 0], [0, 7, 0], [1, 0, 0]]`.
//!
//! How it's tested: the tests cover examples for each rule, as well as all 512 two-color 3-by-3
//! images from every starting cell, checked against a reference that makes repeated passes over the
//! image. The time to fill a corridor that winds through 128,000 cells is compared with the time
//! for a small grid. The stack is 256 MiB, so recursion is fine.

/// Recolors the region that contains the given cell.
pub fn fill(image: &mut [Vec<u8>], row: usize, col: usize, color: u8) {
    todo!("step 1: paint a cell, and continue with its neighbors that have the old color")
}

#[cfg(test)]
mod tests;
