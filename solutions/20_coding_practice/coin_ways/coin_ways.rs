/// Returns the number of combinations that add up to `amount`.
pub fn ways(coins: &[u32], amount: usize) -> u64 {
    // `counts[sum]` is the number of combinations of the denominations so far that add up to `sum`.
    let mut counts = vec![0; amount + 1];
    counts[0] = 1;

    // With the denominations in the outer loop, each combination is built in only one order.
    for &coin in coins {
        let coin = coin as usize;
        for sum in coin..=amount {
            counts[sum] += counts[sum - coin];
        }
    }
    counts[amount]
}

#[cfg(test)]
mod tests;
