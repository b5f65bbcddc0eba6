//! # Longest Increasing Path in a Matrix
//!
//! A trail planner looks for the longest hike that goes uphill at every step. Implement
//! `longest_increasing_path`.
//!
//! 1. A path may start in any cell. Each step goes up, down, left or right, but not diagonally.
//! 2. Each cell on the path must be strictly higher than the previous one.
//! 3. Return the number of cells on the longest path. The grid is rectangular, and the result is 0
//!    if it has no cells.
//! 4. Take close to linear time in the number of cells. A logarithmic factor is fine.
//!
//! Example: the longest path is 1, 3, 4, 7, 8, so the result is 5.
//!
//! ```text
//! 5 8 7
//! 5 3 4
//! 6 1 4
//! ```
//!
//! How it's tested: the tests cover examples; all 2 by 3 grids with three heights and random 4 by 4
//! grids, checked against a brute-force solution; and two grids of up to 150 by 150 cells, timed
//! against small ones. That test has enough stack for recursion.

/// Returns the number of cells on the longest strictly increasing path.
pub fn longest_increasing_path(heights: &[Vec<u32>]) -> usize {
    todo!("step 1: find the longest increasing path")
}

#[cfg(test)]
mod tests;
