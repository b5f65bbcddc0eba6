//! # The one without a twin
//!
//! Every request id is logged twice, when it comes and when it is answered. One was never
//! answered. Write `lone`, which finds it in a log too large for a copy.
//!
//! 1. In `xs` every number occurs exactly twice, except one, which occurs once. The answer
//!    is that one.
//! 2. The numbers come in any order; twins need not be neighbours.
//! 3. Every `u64` is possible, 0 and `u64::MAX` included, and nothing overflows.
//! 4. Nothing is allocated on the heap, and the list is passed over once, or a few times.
//!
//! Example: in `[7, 3, 9, 3, 7]` the answer is 9.
//!
//! How it is judged: examples of each rule; 2,000 random lists of up to six pairs and one
//! more; the allocations for 1,001 numbers; 500,001 numbers, which must be done in two
//! seconds (one pass takes milliseconds, counting each number takes minutes).

/// The number that occurs once; all others occur twice.
pub fn lone(xs: &[u64]) -> u64 {
    todo!("step 1: which operation lets two equal numbers cancel each other?")
}

#[cfg(test)]
mod tests;
