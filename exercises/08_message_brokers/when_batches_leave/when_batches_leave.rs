//! # Producer batching: batch size and linger time
//!
//! Before you tune a producer, you want to simulate the new settings against yesterday's traffic.
//! You have each record's arrival time in milliseconds.
//!
//! `leave` returns the batches in order, each as its send time and its number of records.
//!
//! 1. A batch is sent as soon as it has `size` records.
//! 2. Otherwise, it is sent `linger` milliseconds after its first record arrived, even if no other
//!    record follows.
//! 3. A record that arrives in the same millisecond that the linger time expires is too late and
//!    starts the next batch. In this model, a linger of 0 therefore sends each record by itself. (A
//!    real Kafka producer still batches records that arrive close together, even with
//!    `linger.ms=0`.)
//!
//! Example: with size 3 and linger 5, arrivals at 0, 1, 2, 4 and 7 produce (2, 3) and (9, 2).
//!
//! How it's tested: the tests run examples, then compare your results for all short lists of
//! arrival times with a tick-by-tick simulation.

/// Returns when each batch is flushed, and how many records it has.
/// `arrivals` is non-decreasing, and `size` is at least 1. No timestamp overflows a `u64`.
pub fn leave(arrivals: &[u64], size: usize, linger: u64) -> Vec<(u64, usize)> {
    todo!("step 1: group the arrivals into batches")
}

#[cfg(test)]
mod tests;
