//! # Isomorphic Strings
//!
//! A log was anonymized by consistently replacing each user with a number. Does the anonymized log
//! still have the same structure as the original? Write `same_pattern`, which returns whether a
//! one-to-one mapping turns `a` into `b`, element by element.
//!
//! 1. Wherever `a` has equal elements, `b` must have equal elements. A value can't map to two
//!    different values.
//! 2. Wherever `a` has different elements, `b` must have different elements. Two different values
//!    can't map to the same value.
//! 3. Slices of different lengths never have the same pattern. Two empty slices do.
//! 4. Elements support only `==` and hashing, and the two slices may have different element types.
//!    For `n` elements, use at most `16 n` comparisons and hash computations in total.
//!
//! Example: `[b'e', b'g', b'g']` and `[1, 7, 7]` have the same pattern. `"foo"` and `"bar"` don't,
//! because `o` would have to map to both `a` and `r`.
//!
//! How it's tested: the tests cover examples for each rule, as well as all pairs of equal-length
//! slices of up to five elements drawn from three values, checked against a brute-force comparison
//! of every pair of indexes. Comparisons and hash computations are counted for 10,000 elements.

use std::collections::HashMap;
use std::hash::Hash;

/// Returns whether the slices are isomorphic, meaning that a one-to-one mapping turns `a` into `b`.
pub fn same_pattern<A: Eq + Hash + std::fmt::Debug, B: Eq + Hash + std::fmt::Debug>(
    a: &[A],
    b: &[B],
) -> bool {
    todo!("step 1: track what each element maps to and what maps to it")
}

#[cfg(test)]
mod tests;
