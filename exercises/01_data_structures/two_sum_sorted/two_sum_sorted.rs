//! # Two Sum II: sorted input, constant space
//!
//! This time the open invoices come from a database index, sorted by amount. In Two Sum, you needed
//! a hash map as large as the list. With sorted input, you can do without it.
//!
//! Implement `two_sum_sorted`. The `invoices` slice is sorted by amount in ascending order, and
//! `amount(&invoices[i])` returns the amount of invoice `i`. Find two invoices whose amounts add up
//! to the target and return their indices, with the smaller index first.
//!
//! 1. If there are several such pairs, return any one of them. If there are none, return `None`.
//! 2. An invoice can't be paired with itself, but two invoices with the same amount can form a
//!    pair.
//! 3. The amounts and the target are between -10^9 and 10^9.
//! 4. Take O(n) time. For n invoices, call `amount` at most 6n times.
//! 5. Don't allocate memory, which rules out a `Vec` or a map.
//!
//! Example: in `[-2, 1, 4, 6, 9]`, the amounts at indices 1 and 3 add up to the target 7, and so do
//! those at indices 0 and 4. Both `Some((1, 3))` and `Some((0, 4))` are correct.
//!
//! Before you start: suppose you add the smallest and largest amounts, and the sum is too large.
//! Which of the two can you rule out for good, and why?
//!
//! How it's tested: there are examples for each rule, and 3,000 random sorted lists with duplicates
//! are checked against a brute-force solution. The tests count allocations and calls to `amount` on
//! lists of 1 to 1,000 invoices, both with and without a pair.

/// Returns the indices of two invoices whose amounts add up to `target`. `invoices` must be sorted
/// by `amount`.
pub fn two_sum_sorted<T: std::fmt::Debug>(
    invoices: &[T],
    amount: impl Fn(&T) -> i64,
    target: i64,
) -> Option<(usize, usize)> {
    todo!("step 1: start with an index at each end and move one of them at a time")
}

#[cfg(test)]
mod tests;
