//! # Median of Two Sorted Arrays
//!
//! Two machines each keep their response times in ascending order. What is the overall median?
//! Merging would read half of both arrays. Implement `medians`.
//!
//! 1. Imagine all `n` elements in one sorted array, including duplicates. Return the elements at
//!    the zero-based indexes `(n - 1) / 2` and `n / 2`. If `n` is odd, these are the same element.
//! 2. Either array may be empty or much longer than the other. If both are empty, return `None`.
//! 3. Run in logarithmic time: at most 150 comparisons for up to 100,000 elements in each array.
//!
//! Unlike the well-known problem, this version returns both middle elements instead of their
//! average.
//!
//! Example: `[1, 4, 9]` and `[2, 6, 7]` return `Some((&4, &6))`.
//!
//! Before you start: the smallest `k` elements are the first `i` of one array and the first `k - i`
//! of the other. Which single comparison tells you that `i` is too small?
//!
//! How it's tested: the tests cover examples; all pairs of sorted arrays of up to four elements
//! drawn from three values, and longer random arrays, checked by sorting; and comparison counts on
//! long arrays.

/// Returns the lower and upper median of two sorted slices combined.
pub fn medians<'a, T: Ord + std::fmt::Debug>(a: &'a [T], b: &'a [T]) -> Option<(&'a T, &'a T)> {
    todo!("step 1: find how many elements of the lower half come from `a`")
}

#[cfg(test)]
mod tests;
