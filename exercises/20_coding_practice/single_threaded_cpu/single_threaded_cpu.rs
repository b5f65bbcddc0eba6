//! # Single-Threaded CPU
//!
//! A build server has one worker, which always picks the shortest waiting job. Implement
//! `run_order`, which predicts the order in which the jobs run.
//!
//! 1. Each job is `(arrival, duration)`, and both are between 0 and 10^12. The jobs may be listed
//!    in any order, and there may be none. Return their indexes in the order in which they start.
//! 2. Whenever the worker is free, it starts the shortest job that has arrived, including any that
//!    arrive at that very moment. On a tie, it picks the lowest index.
//! 3. A job always runs to completion. If no job is waiting, the worker is idle until the next
//!    arrival.
//! 4. Take O(n log n) time, however large the times are.
//!
//! Example: for `[(0, 5), (1, 4), (5, 2), (20, 1)]`, the result is `[0, 2, 1, 3]`. Job 2 arrives
//! just as job 0 finishes, and it is shorter than job 1.
//!
//! How it's tested: the tests cover examples; random lists of up to eight jobs, checked against a
//! simple simulation; and how the time grows for several patterns of arrivals, up to 40,000 jobs.

/// Returns the indexes of the jobs in the order in which they run.
pub fn run_order(jobs: &[(u64, u64)]) -> Vec<usize> {
    todo!("step 1: simulate the worker")
}

#[cfg(test)]
mod tests;
