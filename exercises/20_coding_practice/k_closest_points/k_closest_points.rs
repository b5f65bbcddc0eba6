//! # K Closest Points to Origin
//!
//! A dispatcher at the origin receives the positions of all vehicles as a stream that is too long
//! to store. Implement `k_closest`, which finds the nearest vehicles.
//!
//! 1. Return the `k` points with the smallest Euclidean distance from `(0, 0)`, or all of them if
//!    there are fewer than `k`. Duplicates count separately. The stream may be empty.
//! 2. Order the points by distance, then by `x`, and then by `y`. The same order decides which
//!    points make the cut.
//! 3. The coordinates can be any `i32`, and distances must be compared exactly.
//! 4. Take O(n log k) time and O(k) space: at most 256 KiB of heap memory for `k = 1,000`.
//!
//! Unlike the well-known problem, this version reads a stream, and specifies the order of the
//! result.
//!
//! Example: for `[(4, 0), (1, -2), (3, 3), (-2, 1)]` and `k = 3`, the result is
//! `[(-2, 1), (1, -2), (4, 0)]`.
//!
//! How it's tested: the tests cover examples; random streams, checked against a full sort; and up
//! to 120,000 points, with a peak memory measurement and a two-second CPU time limit.

/// Returns the `k` points that are closest to the origin, closest first.
pub fn k_closest(points: impl Iterator<Item = (i32, i32)>, k: usize) -> Vec<(i32, i32)> {
    todo!("step 1: keep the k closest points")
}

#[cfg(test)]
mod tests;
