//! # Exclusive Time of Functions
//!
//! A profiler logs when each call in a single-threaded program starts and ends. Implement
//! `exclusive_times`, which computes how long each function spent running its own code.
//!
//! 1. The functions are numbered from 0 to `functions - 1`. Return one total for each, summed over
//!    all of its calls. The log may be empty.
//! 2. A call's exclusive time is its end time minus its start time, minus the time spent in the
//!    calls that it made. Times are instants, so a call from 3 to 5 takes 2 units, and a call can
//!    take 0.
//! 3. Functions may be recursive. Time during which no call is active counts for no function.
//! 4. The log is valid: times never decrease and are at most 10¹², and calls are properly nested
//!    and all end.
//! 5. Take O(1) time per event, regardless of how deeply the calls are nested.
//!
//! Unlike the well-known problem, this version doesn't count the end time as an extra unit.
//!
//! Example: this log produces `[6, 4]`, because function 0 runs from 0 to 3 and from 7 to 10.
//!
//! ```text
//! (0, Start, 0), (1, Start, 3), (1, End, 7), (0, End, 10)
//! ```
//!
//! How it's tested: the tests cover examples and 1,000 random logs, checked one unit of time at a
//! time. One test measures how the time grows with the nesting, up to a depth of 64,000.

/// Whether a call starts or ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    Start,
    End,
}

/// Returns each function's exclusive time, given a log of `(function, event, time)` entries.
pub fn exclusive_times(functions: usize, log: &[(usize, Event, u64)]) -> Vec<u64> {
    todo!("step 1: add up the time that each function spends in its own code")
}

#[cfg(test)]
mod tests;
