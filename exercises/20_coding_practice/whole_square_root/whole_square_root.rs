//! # Sqrt(x): integer square root
//!
//! A map server arranges `x` tiles in a square grid and needs the largest possible side length. A
//! floating-point square root won't work: an `f64` has 53 bits of precision, so the result can be
//! off by one near a large perfect square. Write `whole_root`.
//!
//! 1. Return the largest `r` such that `r * r <= x`.
//! 2. The result must be exact for every `u64`, including values next to large perfect squares.
//! 3. Don't overflow or panic, even for 0 or `u64::MAX`.
//! 4. Take a few dozen steps, not `r` steps.
//!
//! Example: the integer square roots of 15, 16 and 17 are 3, 4 and 4.
//!
//! The standard library's `x.isqrt()` passes the tests, and it's what you would use at work. But
//! interviewers ask for the loop, so write it yourself.
//!
//! How it's tested: the numbers up to 100,000 are checked against a linear search. The squares of
//! 2^k - 1, 2^k and 2^k + 1 and their neighbors, 3,000 random numbers and 100,000 large numbers are
//! checked in `u128`. The time limit for these is two seconds. An O(log x) solution takes a
//! fraction of a second, while a linear search takes hours.

/// Returns the integer square root: the largest `r` such that `r * r <= x`.
pub fn whole_root(x: u64) -> u64 {
    todo!("step 1: keep a number that is small enough and one that is too large, and halve the gap")
}

#[cfg(test)]
mod tests;
