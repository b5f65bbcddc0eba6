//! # Maximum Profit in Job Scheduling
//!
//! You rent out a machine that runs one job at a time. Customers have submitted jobs with fixed
//! start and end times. Implement `max_profit`.
//!
//! 1. Return the largest total profit of a set of jobs that don't overlap. The list isn't sorted
//!    and may be empty.
//! 2. A job occupies the half-open interval `start..end`, where `start < end`. One job may start at
//!    the moment when another ends.
//! 3. Times and profits are at most a billion.
//! 4. Take O(n log n) time. Recursion is fine.
//!
//! Example: the best choice is A and C, for a profit of 70.
//!
//! ```text
//! time   0   1   2   3   4   5   6
//! A      [-- 30 -)
//! B          [---- 60 ---)
//! C              [------ 40 -----)
//! ```
//!
//! How it's tested: the tests cover examples; random lists of up to 10 jobs, checked against all
//! subsets; and up to 60,000 overlapping jobs, whose time is compared with that of a few hundred.

/// A job that occupies the machine from `start` up to, but not including, `end`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Job {
    pub start: u64,
    pub end: u64,
    pub profit: u64,
}

/// Returns the largest total profit of jobs that don't overlap.
pub fn max_profit(jobs: &[Job]) -> u64 {
    todo!("step 1: choose the most profitable set of jobs")
}

#[cfg(test)]
mod tests;
