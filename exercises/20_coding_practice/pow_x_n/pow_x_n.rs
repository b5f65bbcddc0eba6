//! # Pow(x, n)
//!
//! Cryptography raises numbers to huge powers, and the same code works for matrices. Implement
//! `pow` for any type that implements `Monoid`, which means that it has an associative
//! multiplication and an identity element.
//!
//! 1. Return the product of `n` copies of `x`.
//! 2. If `n` is 0, return `T::one()`.
//! 3. `n` may be any `u64`. Call `times` O(log n) times: the tests allow 130 calls.
//!
//! Unlike the well-known problem, this version has a generic base and no negative exponents.
//!
//! Examples:
//!
//! ```text
//! integers modulo 1,000:          pow(2, 11) = 48
//! strings, with concatenation:    pow("ab", 3) = "ababab"
//! ```
//!
//! How it's tested: the tests cover exponents up to 200 for modular integers and strings, Fibonacci
//! numbers computed from matrix powers, and call counts for exponents up to `u64::MAX`.

use std::fmt::Debug;

/// A type with an associative multiplication and an identity element.
pub trait Monoid: Clone + Debug {
    /// Returns the identity: multiplying by it changes nothing.
    fn one() -> Self;
    /// Returns the product of `self` and `other`.
    fn times(&self, other: &Self) -> Self;
}

/// Returns `x` to the power of `n`.
pub fn pow<T: Monoid>(x: &T, n: u64) -> T {
    todo!("step 1: raise x to the power of n")
}

#[cfg(test)]
mod tests;
