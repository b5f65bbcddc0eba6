//! # Gas Station
//!
//! A delivery van drives a circular route and can refuel at every stop. You can choose where it
//! starts. Implement `starting_station`.
//!
//! 1. Station `i` provides `fuel[i]` units, and driving from it to the next station takes `cost[i]`
//!    units. The first station follows the last one.
//! 2. The tank starts empty and has unlimited capacity. The van may arrive at a station with
//!    exactly zero fuel.
//! 3. Return any index from which the van can complete the circuit, or `None` if there is none.
//! 4. The slices have the same length, which is at least 1. Amounts are at most 10,000.
//! 5. Take O(n) time.
//!
//! Unlike the well-known problem, this version may have several valid starting stations.
//!
//! Example: with `fuel = [3, 1, 6]` and `cost = [2, 5, 3]`, the result is `Some(2)`. The van
//! arrives at the next three stations with 3, 4 and 0 units.
//!
//! How it's tested: the tests cover examples and random routes of up to eight stations, checked by
//! trying every start. The time for 128,000 stations is compared with the time for a short route.

/// Returns a station from which the van can complete the circuit.
pub fn starting_station(fuel: &[u64], cost: &[u64]) -> Option<usize> {
    todo!("step 1: find a start that works")
}

#[cfg(test)]
mod tests;
