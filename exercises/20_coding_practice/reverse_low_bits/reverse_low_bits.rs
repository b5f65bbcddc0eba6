//! # Reverse Bits in a variable-width field
//!
//! Some wire formats send the least significant bit first, and others send the most significant bit
//! first. Fields can have any width. Write `reverse_low`, which reverses the bits of a field.
//!
//! 1. Reverse the lowest `width` bits of `x`: swap bit 0 with bit `width - 1`, bit 1 with bit
//!    `width - 2`, and so on.
//! 2. All bits of the result above the lowest `width` bits are 0, regardless of their values in
//!    `x`.
//! 3. Zero bits are reversed too, so the field's leading zeros become trailing zeros.
//! 4. The width can be anything from 1 to 64.
//!
//! Example: the lowest four bits of `0b1_0011` are 0011, so the result for width 4 is `0b1100`. For
//! width 6, the field is 010011 and the result is `0b11_0010`.
//!
//! How it's tested: the tests cover examples for each rule. Every width is tested with single bits,
//! alternating bits, all ones and 100 random numbers, checked by reversing a binary string.

/// Returns the lowest `width` bits in reverse order. `width` is at most 64.
pub fn reverse_low(x: u64, width: u32) -> u64 {
    todo!("step 1: take bits from one end and append them at the other")
}

#[cfg(test)]
mod tests;
