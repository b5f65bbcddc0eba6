//! # Binary search: lower bound and upper bound
//!
//! Suppose you need all requests from 9:00 to 9:05 out of a billion log records sorted by time. In
//! a range query like this, you care less about whether a value exists than about where the range
//! starts. Binary search finds that index in thirty comparisons. It is also notoriously easy to get
//! wrong: published versions have looped forever or skipped an element. Write the loop yourself,
//! without using the standard library's search functions.
//!
//! 1. In `partition_point(xs, is_before)`, the predicate `is_before` is true for a prefix of `xs`
//!    and false for the rest. Return the length of that prefix, from 0 to n. This is also the index
//!    of the first element for which the predicate is false.
//! 2. `partition_point` calls `is_before` at most floor(log2 n) + 1 times, and never calls it for
//!    an empty slice.
//! 3. Given a sorted slice that may contain duplicates, `lower_bound(xs, x)` returns the index of
//!    the first element that is not less than x, and `upper_bound(xs, x)` returns the index of the
//!    first element that is greater than x. Both return n if there is no such element. The limit in
//!    rule 2 applies to their comparisons.
//! 4. `between(xs, from, to)` returns the part of a sorted slice where from <= x < to. The result
//!    is empty if there is no such x or if `to` is less than `from`. It may make at most twice as
//!    many comparisons as rule 2 allows, plus one.
//!
//! Example: in [10, 20, 20, 30], the lower bound of 20 is 1 and its upper bound is 3. Both bounds
//! of 25 are 3. Calling `between` with 20 and 30 returns [20, 20].
//!
//! How it's tested: the tests try every boundary for every length up to 130 and count the predicate
//! calls. They also try every sorted array of up to 6 elements drawn from 5 values. A limit on
//! calls stops infinite loops.

/// Returns the number of leading elements of `xs` that satisfy `is_before`.
pub fn partition_point<T: std::fmt::Debug>(
    xs: &[T],
    mut is_before: impl FnMut(&T) -> bool,
) -> usize {
    todo!("step 1: halve the range that may contain the boundary until the range is empty")
}

/// Returns the index of the first element that is not less than `x`.
pub fn lower_bound<T: Ord + std::fmt::Debug>(xs: &[T], x: &T) -> usize {
    todo!("step 2: which elements come before the lower bound of x?")
}

/// Returns the index of the first element that is greater than `x`.
pub fn upper_bound<T: Ord + std::fmt::Debug>(xs: &[T], x: &T) -> usize {
    todo!("step 3: which elements come before the upper bound of x?")
}

/// Returns the elements in the half-open range from `from` (inclusive) to `to` (exclusive).
pub fn between<'a, T: Ord + std::fmt::Debug>(xs: &'a [T], from: &T, to: &T) -> &'a [T] {
    todo!("step 4: find both ends of the range; what if the end comes before the start?")
}

#[cfg(test)]
mod tests;
