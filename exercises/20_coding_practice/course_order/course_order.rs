//! # Course Schedule II
//!
//! A student takes one course at a time, and some courses have prerequisites. The schedule must be
//! the same regardless of the order in which the prerequisites are listed. Implement `order` for
//! the courses `0..courses`.
//!
//! 1. A pair `(a, b)` means that `a` requires `b`, so `b` comes first. Pairs may repeat. There may
//!    be no courses or no pairs.
//! 2. `Ok` contains all courses. The next course is always the lowest-numbered one whose
//!    prerequisites have all been taken.
//! 3. If some courses can never be taken, return all of them in `Err`, in ascending order. These
//!    are the courses on a cycle and all courses that depend on them, directly or transitively. A
//!    course that requires itself forms a cycle.
//! 4. Make at most `10 m` reads for `m` pairs. Dependency chains may be long, so don't use
//!    recursion.
//!
//! Unlike the well-known problem, this version requires one particular order, and reports the
//! courses that can't be taken.
//!
//! Example: three courses with `(0, 1)` return `Ok([1, 0, 2])`. Course 0 becomes available later
//! than course 2 but still comes before it. Four courses with `(0, 1)`, `(1, 0)` and `(3, 1)`
//! return `Err([0, 1, 3])`.
//!
//! A `CountedVec` is a `Vec` with `len()`, `iter()` and `[i]` that counts every element you read.
//!
//! How it's tested: the tests cover examples; 1,000 random cases; and 40,000 courses in a chain and
//! 40,000 that become available at once, on a 256 KiB stack. Tests with large inputs also have a
//! two-second CPU time limit.

use counted::CountedVec;

/// Returns the order of all courses, or the courses that can never be taken.
pub fn order(courses: usize, needs: &CountedVec<(usize, usize)>) -> Result<Vec<usize>, Vec<usize>> {
    todo!(
        "step 1: count each course's unmet prerequisites and always take the lowest available course"
    )
}

#[cfg(test)]
mod tests;
