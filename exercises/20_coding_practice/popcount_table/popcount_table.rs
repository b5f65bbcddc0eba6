//! # Counting Bits
//!
//! One way to count the set bits in a bitmap is with a lookup table that gives the population count
//! (popcount) of each group of bits. Write `bit_counts`, which builds that table.
//!
//! 1. Entry `i` is the number of 1 bits in the binary representation of `i`.
//! 2. The table has one entry for each number from 0 to `n`, inclusive.
//!
//! Example: `bit_counts(5)` returns `[0, 1, 1, 2, 1, 2]`, for the binary numbers 0, 1, 10, 11, 100
//! and 101.
//!
//! Before you start: which earlier entry helps you compute entry 11 (binary 1011)? Which helps with
//! entry 10?
//!
//! How it's tested: the tests cover examples for each rule. Every entry is checked against repeated
//! division by 2 for all `n` up to 70 and for `n` = 4,096. The entries around powers of two are
//! checked up to 2^17.

/// Returns the number of 1 bits in each number from 0 to `n`.
pub fn bit_counts(n: usize) -> Vec<u8> {
    todo!("step 1: which smaller number has the same bits except for the lowest one?")
}

#[cfg(test)]
mod tests;
