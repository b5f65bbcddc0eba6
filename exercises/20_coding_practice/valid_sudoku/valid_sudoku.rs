//! # Valid Sudoku
//!
//! A Sudoku app checks the board after every move and warns the player about conflicts. Implement
//! `is_valid_sudoku`. The board has 9 rows and 9 columns and is divided into nine boxes of 3 by 3
//! cells.
//!
//! 1. A cell holds a digit from 1 to 9, or 0 if it is empty. Any other value makes the board
//!    invalid.
//! 2. The board is invalid if a digit appears twice in the same row, column or box.
//! 3. Every other board is valid, even if the puzzle can't be completed.
//!
//! Example: these top three rows are invalid, because the middle box contains two 4s.
//!
//! ```text
//! 0 7 0   4 0 0   0 0 0
//! 0 0 0   0 0 0   7 0 0
//! 2 0 0   0 0 4   0 0 0
//! ```
//!
//! How it's tested: the tests cover examples; every pair of cells holding the same digit; and 500
//! random boards, checked by comparing all pairs of cells.

/// Returns whether the filled cells obey the rules of Sudoku. `board[r][c]` is 0 if it is empty.
pub fn is_valid_sudoku(board: &[[u8; 9]; 9]) -> bool {
    todo!("step 1: check the rows, columns and boxes")
}

#[cfg(test)]
mod tests;
