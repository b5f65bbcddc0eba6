//! # Path With Minimum Effort
//!
//! A delivery robot has to cross hilly terrain, and the steepest step on its route determines which
//! motor it needs. Implement `minimum_effort`.
//!
//! 1. A path leads from the top left cell to the bottom right cell. Each step goes up, down, left
//!    or right.
//! 2. The effort of a path is the largest absolute height difference of any single step. Return the
//!    minimum effort over all paths.
//! 3. The grid is rectangular. Return 0 if it has no cells or only one. Heights are at most
//!    1,000,000.
//! 4. Take close to linear time in the number of cells. A logarithmic factor is fine.
//!
//! Example: the best path is 4, 6, 7, 5, 3, and its effort is 2.
//!
//! ```text
//! 4 5 9
//! 6 1 1
//! 7 5 3
//! ```
//!
//! How it's tested: the tests cover examples; random grids of up to 4 by 4, checked against a
//! brute-force solution; and a winding valley and random terrain of up to 150 by 150 cells, timed
//! against small grids. Those tests have enough stack for recursion.

/// Returns the smallest possible value of the steepest step between opposite corners.
pub fn minimum_effort(heights: &[Vec<u32>]) -> u32 {
    todo!("step 1: find the path with the minimum effort")
}

#[cfg(test)]
mod tests;
