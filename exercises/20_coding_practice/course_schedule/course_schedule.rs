//! # Course Schedule
//!
//! A university is about to publish its catalog, in which some courses have prerequisites. Can a
//! student take all of the courses `0..courses`? Implement `can_finish`.
//!
//! 1. A pair `(a, b)` means that `a` requires `b`, so `b` comes first. Pairs may repeat.
//! 2. Return whether there is an order of all the courses that satisfies every pair. With no
//!    courses, the result is `true`.
//! 3. A course that requires itself can never be taken.
//! 4. Take O(n + m) time for n courses and m pairs. Recursion is fine.
//!
//! Example: three courses with `(0, 1)` and `(1, 2)` return `true`. If you add `(2, 0)`, the result
//! is `false`.
//!
//! How it's tested: the tests cover examples; random cases, checked against a brute-force solution;
//! and a graph with exponentially many paths. The time for chains of 64,000 courses is compared
//! with the time for short ones.

/// Returns whether all the courses can be taken.
pub fn can_finish(courses: usize, needs: &[(usize, usize)]) -> bool {
    todo!("step 1: check whether the prerequisites form a cycle")
}

#[cfg(test)]
mod tests;
