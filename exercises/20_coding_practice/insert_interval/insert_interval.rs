//! # Insert Interval
//!
//! A calendar stores a person's busy periods as a sorted list without overlaps. When a new event is
//! added, the list has to stay that way. Implement `insert`.
//!
//! 1. An interval `(start, end)` includes both endpoints, and `start <= end`. The endpoints can be
//!    any `i64`. `intervals` may be empty.
//! 2. `intervals` is sorted, and no two of them have a point in common. Return a list with the same
//!    properties that also covers `new`.
//! 3. Merge `new` with every interval that it shares a point with. `(1, 2)` and `(2, 3)` merge, but
//!    `(1, 2)` and `(3, 4)` don't.
//! 4. Take O(n) time.
//!
//! Example: inserting `(4, 10)` into `[(0, 1), (3, 5), (10, 12), (15, 16)]` results in
//! `[(0, 1), (3, 12), (15, 16)]`.
//!
//! How it's tested: the tests cover examples and every valid list with endpoints from 0 to 6, with
//! every new interval. The time for 128,000 intervals is compared with the time for a short list.

/// Returns the sorted, non-overlapping intervals that cover `intervals` and `new`.
pub fn insert(intervals: &[(i64, i64)], new: (i64, i64)) -> Vec<(i64, i64)> {
    todo!("step 1: insert the interval and merge it where necessary")
}

#[cfg(test)]
mod tests;
