//! # Spiral Matrix
//!
//! A scanner reads a rectangular sensor from the outer edge toward the center. Implement
//! `spiral_order`, which returns the cells of a matrix in that order.
//!
//! 1. Start at the top left corner and go clockwise: along the top row, down the right column, back
//!    along the bottom row and up the left column. Then continue with the cells inside.
//! 2. Every cell appears exactly once.
//! 3. All rows have the same length, but the matrix doesn't have to be square. It may have no rows
//!    or no columns.
//! 4. Take O(1) time per cell, so don't copy the rest of the matrix after each side.
//!
//! Example:
//!
//! ```text
//! 1  2  3  4
//! 5  6  7  8    ->    1 2 3 4 8 12 11 10 9 5 6 7
//! 9 10 11 12
//! ```
//!
//! How it's tested: the tests cover examples; every shape up to 7 by 7, checked against a
//! simulation; and a 300 by 300 matrix, for which you may allocate 400 bytes per cell in total.

use std::fmt::Debug;

/// Returns the cells in clockwise spiral order, starting at the top left corner.
pub fn spiral_order<T: Copy + Debug>(matrix: &[Vec<T>]) -> Vec<T> {
    todo!("step 1: return the cells in spiral order")
}

#[cfg(test)]
mod tests;
