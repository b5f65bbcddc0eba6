//! # N-Queens
//!
//! Place `n` queens on an `n` by `n` board on which some squares are blocked. This is the classic
//! example of a problem in which each choice rules out others. Implement `queens` for `n` up to 30.
//!
//! 1. A placement lists one zero-based column for each row. No two queens share a column or a
//!    diagonal. For `n = 0`, there is one placement, the empty one.
//! 2. A queen may be placed only where `free(row, column)` is true. Blocked squares don't shield
//!    queens from each other.
//! 3. Call `visit` once for each placement, in lexicographic order: by the column in row 0, then by
//!    the column in row 1, and so on.
//! 4. When `visit` returns `Break`, visit nothing else and return `Break`. Otherwise, return
//!    `Continue`.
//! 5. Abandon invalid partial placements early. Stopping at the first placement of 17 queens must
//!    take at most 2,000,000 calls to `free`.
//!
//! Unlike the well-known problem, this version has blocked squares, and passes each placement to a
//! callback instead of returning all the boards.
//!
//! Example: a 4 by 4 board with no blocked squares has the placements `[1, 3, 0, 2]` and
//! `[2, 0, 3, 1]`.
//!
//! `ControlFlow<()>` is either `Continue(())` or `Break(())`. The `?` operator returns early on a
//! `Break`, just as it does on an `Err`.
//!
//! How it's tested: the tests cover boards of up to size 6, checked against all permutations of the
//! columns; the known counts for 7 and 8; a board of size 30 with few free squares; and rule 5.
//! Tests with large inputs also have a two-second CPU time limit.

use std::ops::ControlFlow;

/// Visits each placement of `n` queens until `visit` returns `Break`.
pub fn queens(
    n: usize,
    free: &dyn Fn(usize, usize) -> bool,
    visit: &mut dyn FnMut(&[usize]) -> ControlFlow<()>,
) -> ControlFlow<()> {
    todo!("step 1: place a queen in the next row, recurse, and then remove it")
}

#[cfg(test)]
mod tests;
