//! # Product of Array Except Self
//!
//! A pipeline applies a series of transformations, and you want to know its combined effect with
//! each stage left out in turn. Implement `product_except_self`.
//!
//! 1. Element `i` of the result is the product of all elements except `items[i]`. The product of no
//!    elements is `T::one()`. `items` may be empty.
//! 2. You can't divide. The `Monoid` trait provides only `one` and `mul`.
//! 3. Keep the factors in their original order. You may group them in any way, but as with
//!    matrices, `a.mul(&b)` may differ from `b.mul(&a)`.
//! 4. Take O(n) time: call `mul` at most `4 n` times.
//!
//! Unlike the well-known problem, this version has a multiplication that isn't commutative.
//!
//! Example: the numbers `[2, 5, 3]` produce `[15, 6, 10]`. If multiplying strings means
//! concatenating them, `["a", "b", "c"]` produces `["bc", "ac", "ab"]`.
//!
//! How it's tested: the tests cover examples with numbers and strings; 500 random lists, checked
//! against rule 1; the number of multiplications for 20,000 elements; and 300,000 elements, with a
//! two-second CPU time limit.

use std::fmt::Debug;

/// A type with an associative multiplication and an identity element.
pub trait Monoid: Clone + Debug {
    /// Returns the value that leaves any other value unchanged when multiplied with it.
    fn one() -> Self;

    /// Returns `self` times `right`.
    fn mul(&self, right: &Self) -> Self;
}

/// Returns, for each index, the product of all the other elements in order.
pub fn product_except_self<T: Monoid>(items: &[T]) -> Vec<T> {
    todo!("step 1: compute all of the products without dividing")
}

#[cfg(test)]
mod tests;
