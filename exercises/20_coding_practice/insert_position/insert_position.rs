//! # Search Insert Position
//!
//! An index page holds a thousand sorted keys, and a new key arrives. Where should it go so that
//! the page stays sorted? Even with a million keys, about twenty comparisons are enough to find
//! out. Write `lower_bound`.
//!
//! 1. Given a sorted slice, return the index of the first element that is not less than `x`. This
//!    is where `x` could be inserted.
//! 2. If `x` occurs more than once, return the index of its first occurrence.
//! 3. If all elements are less than `x`, return the length of the slice. For an empty slice, return
//!    0.
//! 4. Use O(log n) comparisons: at most ceil(log2 n) + 1 for `n` elements. That is 21 for 2^20
//!    elements, and none for an empty slice.
//!
//! Unlike the well-known problem, this version allows duplicates.
//!
//! Example: in `[10, 20, 20, 30]`, 20 belongs at index 1, 25 at index 3 and 99 at index 4.
//!
//! How it's tested: the tests cover examples for each rule, as well as every sorted slice of up to
//! seven elements drawn from four values, with every `x`. Comparisons are counted on slices of up
//! to 2^20 distinct or repeated elements, with targets from the start to the end.
//!
//! The standard library's `partition_point` does this and passes the tests. But interviewers ask
//! for the loop, and the loop is easy to get wrong, so write it yourself first.

/// Returns the index of the first element of a sorted slice that is not less than `x`.
pub fn lower_bound<T: Ord + std::fmt::Debug>(xs: &[T], x: &T) -> usize {
    todo!("step 1: which indexes can still be the answer? Halve the range until one is left")
}

#[cfg(test)]
mod tests;
