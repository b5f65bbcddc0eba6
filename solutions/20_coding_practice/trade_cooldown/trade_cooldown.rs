/// Returns the maximum profit with a one-day cooldown after each sale.
pub fn best_with_rest(prices: &[u32]) -> u64 {
    if prices.is_empty() {
        return 0;
    }

    // The best end-of-day balance in each state: holding a share, just sold, and free to buy.
    let mut holding = -i64::from(prices[0]);
    let mut sold = 0;
    let mut free = 0;
    for &price in &prices[1..] {
        let price = i64::from(price);
        // A purchase builds on `free`, which doesn't include yesterday's sale yet.
        (holding, sold, free) = (holding.max(free - price), holding + price, free.max(sold));
    }
    free.max(sold) as u64
}

#[cfg(test)]
mod tests;
