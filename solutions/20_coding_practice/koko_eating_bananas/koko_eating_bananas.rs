/// Returns the lowest speed that finishes all piles in time.
pub fn min_speed(piles: &[u64], hours: u64) -> Option<u64> {
    let finishes = |speed: u64| {
        let needed: u64 = piles.iter().map(|pile| pile.div_ceil(speed)).sum();
        needed <= hours
    };
    // No pile takes less than an hour, so a speed above the largest pile doesn't help.
    let (mut low, mut high) = (1, piles.iter().copied().fold(1, u64::max));
    if !finishes(high) {
        return None;
    }
    while low < high {
        let middle = low + (high - low) / 2;
        if finishes(middle) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    Some(low)
}

#[cfg(test)]
mod tests;
