//! # Find Peak Element
//!
//! A tuner can measure the signal strength at any of `len` frequencies, but each measurement is
//! slow. It needs a frequency at which the signal is stronger than at both neighbors. Implement
//! `find_peak`.
//!
//! 1. `height(i)` returns the value at position `i`, which is between -10¹⁸ and 10¹⁸. Call it only
//!    for positions in `0..len`. Neighboring values are never equal.
//! 2. Return any position that is higher than its neighbors. The first and last positions only have
//!    to be higher than the one neighbor that they have, and a single position is always a peak.
//! 3. Return `None` only if `len` is 0.
//! 4. Take O(log n) time: at most 130 calls to `height` for 2^40 positions, the most there can be.
//!
//! Example: for the values `[3, 8, 5, 6, 9]`, both `Some(1)` and `Some(4)` are correct.
//!
//! How it's tested: the tests cover examples, all valid lists of up to six elements with four
//! possible values, and call counts for 2^40 positions. Any peak is accepted.

/// Returns a position that is higher than its neighbors.
pub fn find_peak(len: u64, height: impl Fn(u64) -> i64) -> Option<u64> {
    todo!("step 1: return the position of any peak")
}

#[cfg(test)]
mod tests;
