//! # Majority Element
//!
//! You query five replicas (copies of the same data on different machines) and accept the value
//! that more than half of them report. Write `majority`.
//!
//! 1. Return the element that makes up more than half of the slice. Exactly half is not enough. The
//!    slice may be empty.
//! 2. If there is no such element, return `None`, even if an element falls just short.
//! 3. Counting each element with a separate pass is too slow. Aim for O(n) time. A hash map is
//!    fine, but O(1) space is possible.
//!
//! Unlike the well-known problem, this version doesn't guarantee that a majority exists.
//!
//! Example: the majority element of `[2, 1, 2, 3, 2]` is 2, with three votes out of five.
//! `[2, 1, 2, 1]` has none.
//!
//! Before you start: remove two different elements from a slice. If the slice had a majority
//! element, is it still the majority element afterward?
//!
//! How it's tested: all 29,524 slices of up to nine elements drawn from three values are checked by
//! counting each element. On slices of up to 60,000 elements, the time must grow about linearly.

/// Returns the element that makes up more than half of the slice.
pub fn majority(items: &[i64]) -> Option<i64> {
    todo!("step 1: which element has the most votes, and does it have more than half?")
}

#[cfg(test)]
mod tests;
