//! # Next Greater Element
//!
//! Given one day's price, what is the next day with a higher price? Given a queue's length at noon,
//! when does the queue first exceed that length? For a single point in time you can scan ahead, but
//! there is a faster way to answer the question for every point at once. Write `next_greater`.
//!
//! 1. For each element, in order, return the index of the nearest later element that is strictly
//!    greater. An equal element doesn't count. The list may be empty.
//! 2. If there is no such element, the entry is `None`.
//! 3. Elements support only ordering comparisons. Use at most `2 n` comparisons for `n` elements.
//!
//! Unlike the well-known problem, this version has a single list, and returns indexes instead of
//! values.
//!
//! Example: for `[4, 2, 3, 6]`, the result is `[Some(3), Some(2), Some(3), None]`.
//!
//! Before you start: scan from left to right. Which elements are still waiting for an answer, and
//! how are their values ordered?
//!
//! How it's tested: the tests cover examples for each rule, as well as all 5,461 slices of up to
//! six elements drawn from four values, checked against a brute-force scan from each element.
//! Comparisons are counted on 10,000 elements in worst-case orders.

/// Returns the index of the next greater element for each element.
pub fn next_greater<T: Ord + std::fmt::Debug>(xs: &[T]) -> Vec<Option<usize>> {
    todo!("step 1: track the unresolved indexes; each new element resolves some of them")
}

#[cfg(test)]
mod tests;
