//! # Longest subarray with sum within a budget
//!
//! A gateway forwards requests in batches. Each batch consists of consecutive requests from the
//! queue whose total cost fits within a budget. For a report, you need to find the longest batch
//! that could have been formed from yesterday's millions of requests.
//!
//! Implement `longest_within`. It finds the longest subarray (a contiguous run of requests) whose
//! total cost is at most the budget, and returns it as a range of indices. `cost(&requests[i])`
//! returns the cost of request `i`.
//!
//! 1. A total equal to the budget is allowed. A request can have a cost of zero.
//! 2. If several subarrays tie for longest, return the one that starts first.
//! 3. If no request fits within the budget, return the empty range `0..0`.
//! 4. The costs and the budget are at most 10^9.
//! 5. Take O(n) time. For n requests, call `cost` at most 6n times.
//!
//! Example: with costs `[3, 1, 2, 5, 1, 1]` and a budget of 7, the result is `0..3`, which costs 6.
//! The subarray `3..6` costs 7 and is just as long, but it starts later. Any four consecutive
//! requests exceed the budget.
//!
//! A sliding window is a range `start..end` that moves along the list: requests enter at the end
//! and leave at the start. Before you write any code, note that costs are never negative. If
//! `start..end` is over budget, which other subarrays can you rule out without checking them? In
//! `kadane`, values can be negative.
//!
//! How it's tested: there are examples for each rule, and 3,000 random lists are checked against a
//! brute-force search of all subarrays. The tests count calls to `cost` on lists of 1,000 requests.

use std::ops::Range;

/// Returns the longest range of consecutive requests whose total cost is at most `budget`.
pub fn longest_within<T: std::fmt::Debug>(
    requests: &[T],
    cost: impl Fn(&T) -> u64,
    budget: u64,
) -> Range<usize> {
    todo!(
        "step 1: add each request to the window, and remove the oldest while the total is over budget"
    )
}

#[cfg(test)]
mod tests;
