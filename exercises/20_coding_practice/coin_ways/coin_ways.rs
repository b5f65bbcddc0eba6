//! # Coin Change II
//!
//! In how many ways can a machine dispense an amount? The order in which the coins come out doesn't
//! matter, so you are counting combinations. Implement `ways`.
//!
//! 1. Each denomination may be used any number of times. Two combinations differ if they use some
//!    denomination a different number of times.
//! 2. The denominations are distinct, from 1 to a billion, and in no particular order.
//! 3. An amount of 0 has one combination, even if there are no coins.
//! 4. The amount is at most 50,000, and the result is at most a billion.
//! 5. Take O(k a) time for k denominations and an amount a.
//!
//! Example: with `[1, 2]`, the amount 4 has three combinations, which use zero, one or two 2s.
//!
//! How it's tested: the tests cover examples; 400 random cases, checked by trying every count of
//! each coin; and inputs with too many combinations to list. One test measures how the time grows
//! with the amount. Recursion is fine.

/// Returns the number of combinations that add up to `amount`.
pub fn ways(coins: &[u32], amount: usize) -> u64 {
    todo!("step 1: add one denomination at a time and count the combinations for each amount")
}

#[cfg(test)]
mod tests;
