//! # Decode Ways
//!
//! A legacy format encodes the letters A to Z as the numbers 1 to 26, with no separators. In how
//! many ways can a message be decoded? Implement `readings`. The input is a sequence of bytes such
//! as `b'1'`.
//!
//! 1. A decoding splits the entire input into numbers from 1 to 26. Leading zeros are not allowed.
//! 2. Empty input has one decoding. Input that contains a non-digit byte has none.
//! 3. Return the number of decodings modulo `MODULUS`. The actual count may be too large for any
//!    integer type.
//! 4. Run in O(n) time: at most `20 n` reads for `n` bytes.
//!
//! Unlike the well-known problem, this version counts modulo a constant, and allows empty input and
//! non-digits.
//!
//! Example: `226` has three decodings: `2 2 6`, `22 6` and `2 26`. `10` has one, and `06` has none.
//!
//! Treat the type `B` as `u8`. `into()` returns the byte, and the tests count each conversion as
//! one read.
//!
//! How it's tested: the tests cover examples; all strings of up to three digits; all strings of up
//! to five digits drawn from 0, 1, 2, 6 and 7; and a string of 50,000 ones. Tests with large inputs
//! also have a two-second CPU time limit.

pub const MODULUS: u64 = 1_000_000_007;

/// Returns the number of decodings, modulo `MODULUS`.
pub fn readings<B: Copy + Into<u8> + std::fmt::Debug>(text: &[B]) -> u64 {
    todo!("step 1: a decoding ends with either a one-digit or a two-digit number")
}

#[cfg(test)]
mod tests;
