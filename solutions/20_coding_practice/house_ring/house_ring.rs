/// Returns the maximum sum of offers with no two adjacent in the circle (House Robber II).
pub fn best_ring(offers: &[u32]) -> u64 {
    if offers.is_empty() {
        return 0;
    }
    if offers.len() == 1 {
        return u64::from(offers[0]);
    }

    // Every valid choice omits the first house or the last, and the rest form a line.
    let without_first = best_row(&offers[1..]);
    let without_last = best_row(&offers[..offers.len() - 1]);
    without_first.max(without_last)
}

fn best_row(offers: &[u32]) -> u64 {
    // The best totals so far that include and exclude the most recent house.
    let mut taken = 0;
    let mut skipped = 0;
    for &offer in offers {
        (taken, skipped) = (skipped + u64::from(offer), taken.max(skipped));
    }
    taken.max(skipped)
}

#[cfg(test)]
mod tests;
