//! # Meeting Rooms II
//!
//! An office wants to know how many meeting rooms its schedule requires. The same calculation gives
//! the peak number of connections in a server log. Implement `rooms_needed`.
//!
//! 1. A meeting `(start, end)` needs a room from `start` up to, but not including, `end`. A room is
//!    therefore free for a meeting that starts exactly when another one ends.
//! 2. The meetings may be in any order. The times can be any `u32`, with `start < end`.
//! 3. Return the fewest rooms that can hold all the meetings, which is 0 if there are none.
//! 4. Take O(n log n) time.
//!
//! Example: `[(9, 17), (13, 15), (10, 13)]` needs two rooms, because the two short meetings can
//! share one.
//!
//! How it's tested: the tests cover examples; random schedules of up to eight meetings, checked by
//! counting at every start time; and up to 60,000 overlapping meetings, timed against a few
//! hundred.

/// Returns the fewest rooms that can hold all the meetings.
pub fn rooms_needed(meetings: &[(u32, u32)]) -> usize {
    todo!("step 1: count the rooms")
}

#[cfg(test)]
mod tests;
