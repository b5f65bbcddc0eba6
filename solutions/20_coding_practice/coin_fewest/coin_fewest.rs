/// Returns the minimum number of coins that add up to `amount` (the change-making problem).
pub fn fewest(coins: &[u32], amount: usize) -> Option<usize> {
    // `best[sum]` is the fewest coins that add up to `sum`, or `None` if no way is known.
    let mut best = vec![None; amount + 1];
    best[0] = Some(0);

    for &coin in coins {
        let coin = coin as usize;
        // Going from low to high lets an entry build on one that already uses this coin.
        for sum in coin..=amount {
            let Some(rest) = best[sum - coin] else {
                continue;
            };
            if best[sum].is_none_or(|known| rest + 1 < known) {
                best[sum] = Some(rest + 1);
            }
        }
    }
    best[amount]
}

#[cfg(test)]
mod tests;
