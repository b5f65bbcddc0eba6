/// Returns the minimum number of coins that add up to `amount` (the change-making problem).
pub fn fewest<N: Copy + Into<u64>>(coins: &[N], amount: usize) -> Option<usize> {
    let mut best = vec![None; amount + 1];
    best[0] = Some(0);
    for &coin in coins {
        let coin = coin.into() as usize;
        for sum in coin..=amount {
            if let Some(rest) = best[sum - coin]
                && best[sum].is_none_or(|known| rest + 1 < known)
            {
                best[sum] = Some(rest + 1);
            }
        }
    }
    best[amount]
}

#[cfg(test)]
mod tests;
