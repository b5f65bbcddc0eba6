//! # Coin Change II
//!
//! In how many ways can a machine dispense an amount? The order in which the coins come out doesn't
//! matter, so you are counting combinations. Implement `ways`.
//!
//! 1. Each denomination may be used any number of times. Two combinations differ if they use some
//!    denomination a different number of times.
//! 2. The denominations are in no particular order. Ignore 0, and count duplicates only once.
//! 3. An amount of 0 has one combination, even if there are no coins.
//! 4. Return the number of combinations modulo `MODULUS`. The actual count may be too large for any
//!    integer type.
//! 5. The amount is at most 50,000. Make at most `5 k (amount + k)` reads for `k` denominations,
//!    where `k` is at most 100.
//!
//! Unlike the well-known problem, this version counts modulo a constant, and allows zero and
//! duplicate denominations.
//!
//! Example: with `[1, 2]`, the amount 4 has three combinations, which use zero, one or two 2s.
//!
//! Treat the type `N` as a number that fits in a `u32`. `into()` converts it to a `u64`, and the
//! tests count each conversion as one read.
//!
//! How it's tested: the tests cover examples; 400 random cases, checked by trying every count of
//! each coin; and large amounts. The tests use a large stack, so recursion is fine. Tests with
//! large inputs also have a two-second CPU time limit.

pub const MODULUS: u64 = 1_000_000_007;

/// Returns the number of combinations that add up to `amount`, modulo `MODULUS`.
pub fn ways<N: Copy + Into<u64> + std::fmt::Debug>(coins: &[N], amount: usize) -> u64 {
    todo!("step 1: add one denomination at a time and count the combinations for each amount")
}

#[cfg(test)]
mod tests;
