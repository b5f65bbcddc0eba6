//! # Sqrt(x): integer square root
//!
//! A map server arranges `x` tiles in a square grid and needs the largest possible side length.
//! Write `whole_root`.
//!
//! 1. Return the largest `r` such that `r * r <= x`.
//! 2. `x` is between 0 and 2^31 - 1, so `x * x` fits in a `u64`.
//! 3. Use O(log x) time: take a few dozen steps, not `r` steps.
//!
//! Example: the integer square roots of 15, 16 and 17 are 3, 4 and 4.
//!
//! The standard library's `x.isqrt()` passes the tests, and it's what you would use at work. But
//! interviewers ask for the loop, so write it yourself.
//!
//! How it's tested: the numbers up to 100,000 are checked against a linear search. The tests also
//! cover large perfect squares and their neighbors, and compare the time for the largest `x` with
//! the time for a small one.

/// Returns the integer square root: the largest `r` such that `r * r <= x`.
pub fn whole_root(x: u64) -> u64 {
    todo!("step 1: keep a number that is small enough and one that is too large, and halve the gap")
}

#[cfg(test)]
mod tests;
