//! # Best Time to Buy and Sell Stock with Cooldown
//!
//! You have a stock's daily price history. What is the maximum profit for a trader who has to wait
//! a day after each sale? Implement `best_with_rest`.
//!
//! 1. Each day, the trader buys one share, sells one share, or does nothing. The trader starts with
//!    no shares and never holds more than one. There may be no prices.
//! 2. The trader can't buy on the day after a sale. This is the cooldown.
//! 3. Return the maximum total profit, or 0 if no trade is profitable. The profit may not fit in a
//!    `u32`.
//! 4. Take O(n) time.
//!
//! Example: `[1, 2, 3, 0, 2]` returns 3: buy, sell, cooldown, buy, sell.
//!
//! Before you start: which states can the trader be in at the end of a day?
//!
//! How it's tested: the tests cover examples; all lists of up to five days with four possible
//! prices, and longer random lists, checked against all possible strategies; and how the time
//! grows, up to 30,000 days.

/// Returns the maximum profit with a one-day cooldown after each sale.
pub fn best_with_rest(prices: &[u32]) -> u64 {
    todo!("step 1: track the best balance for each state, day by day")
}

#[cfg(test)]
mod tests;
