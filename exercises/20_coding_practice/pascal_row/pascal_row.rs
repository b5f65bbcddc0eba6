//! # One row of Pascal's triangle
//!
//! The number of ways to choose `k` replicas out of `n` is an entry of Pascal's triangle,
//! and for a table of failure probabilities a whole row is needed. Write `pascal_row`.
//!
//! 1. Row 0 is `[1]`. Every other row starts and ends with 1, and each other entry is the
//!    sum of the two above it. Row `n` has `n + 1` entries.
//! 2. All entries are exact, up to the largest row whose entries fit in `u64`: row 67.
//! 3. If an entry does not fit, the answer is `None`, for every larger `n`.
//! 4. No entry is computed again and again, and a row costs at most 8 allocations.
//!
//! Example: row 4 is `[1, 4, 6, 4, 1]`, made from row 3, `[1, 3, 3, 1]`.
//!
//! How it is judged: examples of each rule; all rows up to 70, compared with sums in
//! `u128`, which must be done in two seconds (a call for each of the two entries above
//! takes years); the allocations for the rows up to 67.

/// Row `n` of Pascal's triangle; `None` if an entry does not fit.
pub fn pascal_row(n: usize) -> Option<Vec<u64>> {
    todo!("step 1: how does the next row come out of the last one, in the same list?")
}

#[cfg(test)]
mod tests;
