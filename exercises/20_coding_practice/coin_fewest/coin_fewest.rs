//! # Coin Change
//!
//! A machine has to dispense an exact amount using as few coins as possible. The coins can have any
//! denominations. Implement `fewest`.
//!
//! 1. Return the minimum number of coins that add up to `amount`. Each denomination may be used any
//!    number of times. There may be no denominations.
//! 2. If the amount can't be made, return `None`. An amount of 0 takes zero coins.
//! 3. The denominations are from 1 to a billion, in no particular order. They may repeat or exceed
//!    the amount.
//! 4. The amount is at most 100,000. Take O(k a) time for k denominations and an amount a.
//!
//! Example: with `[1, 3, 4]`, the amount 6 returns `Some(2)`. Starting with the largest coin would
//! take three coins.
//!
//! How it's tested: the tests cover examples; 500 random cases, checked by adding one coin at a
//! time in every possible way; and large amounts, which rule out plain recursion. Recursion with
//! memoization is fine.

/// Returns the minimum number of coins that add up to `amount` (the change-making problem).
pub fn fewest(coins: &[u32], amount: usize) -> Option<usize> {
    todo!("step 1: compute the result for each amount from smaller amounts")
}

#[cfg(test)]
mod tests;
