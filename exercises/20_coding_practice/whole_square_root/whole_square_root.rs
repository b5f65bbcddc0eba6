//! # The integer square root
//!
//! A map server lays `x` tiles out as a square grid, and needs its largest side. A root in
//! floating point is no answer: an `f64` holds 53 bits, and close to a large square it is
//! wrong by one. Write `whole_root`.
//!
//! 1. The answer is the largest `r` with `r * r <= x`.
//! 2. It is exact for every `u64`, also next to large squares.
//! 3. Nothing overflows or panics, at 0 and at `u64::MAX` neither.
//! 4. It takes a few dozen steps, not `r` steps.
//!
//! Example: the roots of 15, 16 and 17 are 3, 4 and 4.
//!
//! How it is judged: the numbers up to 100,000 compared with counting upwards; the squares
//! of 2^k - 1, 2^k and 2^k + 1 with their neighbours, 3,000 random numbers and 100,000 large
//! ones, checked in `u128`. These roots must be done in two seconds: halving takes a fraction
//! of one, counting upwards hours.

/// The largest `r` with `r * r <= x`.
pub fn whole_root(x: u64) -> u64 {
    todo!("step 1: keep a number that is small enough and one that is too large, and halve the gap")
}

#[cfg(test)]
mod tests;
