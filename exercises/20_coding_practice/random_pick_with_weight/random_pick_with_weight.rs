//! # Random Pick with Weight
//!
//! A load balancer sends each server a share of the requests that is proportional to its weight.
//! For each request, it draws a random number, called a ticket, and looks up the server that owns
//! it. Implement `WeightedPicker`.
//!
//! 1. `new` returns `None` if there are no weights or if all of them are 0.
//! 2. `total` returns the sum of the weights, which may not fit in a `u32`.
//! 3. `pick` receives a ticket in `0..total()` and returns the index that owns it. Index 0 owns the
//!    first `weights[0]` tickets, index 1 owns the next `weights[1]`, and so on. An index with a
//!    weight of 0 is never picked.
//! 4. `new` takes O(n) time and `pick` takes O(log n) time. The picker may keep at most 16 bytes of
//!    heap memory per weight.
//!
//! Unlike the well-known problem, this version receives the random number instead of drawing it.
//!
//! Example: with the weights `[2, 0, 3]`, tickets 0 and 1 pick index 0, and tickets 2, 3 and 4 pick
//! index 2.
//!
//! How it's tested: the tests try every ticket for examples and for 500 random lists of weights, so
//! no statistics are involved. They also measure the memory for 50,000 weights, and how the time of
//! a pick grows with the number of weights.

/// Picks indexes in proportion to their weights.
#[derive(Debug)]
pub struct WeightedPicker {
    // Add your fields here.
}

impl WeightedPicker {
    /// Creates a picker, or returns `None` if no weight is positive.
    pub fn new(weights: &[u32]) -> Option<Self> {
        todo!("step 1: precompute what pick needs")
    }

    /// Returns the number of tickets.
    pub fn total(&self) -> u64 {
        todo!("step 2: return the sum of the weights")
    }

    /// Returns the index that owns `ticket`, which must be less than `total()`.
    pub fn pick(&self, ticket: u64) -> usize {
        todo!("step 3: find the owner of the ticket in O(log n) time")
    }
}

#[cfg(test)]
mod tests;
