/// Returns the smallest possible sum of the largest part.
pub fn min_largest_sum(sizes: &[u64], parts: usize) -> u64 {
    let mut high: u64 = sizes.iter().sum();
    let mut low = sizes.iter().copied().max().unwrap_or(0);
    while low < high {
        let middle = low + (high - low) / 2;
        if parts_needed(sizes, middle) <= parts {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    low
}

/// Returns the fewest parts with sums of at most `limit`. No single size may exceed `limit`.
fn parts_needed(sizes: &[u64], limit: u64) -> usize {
    let (mut count, mut sum) = (1, 0);
    for &size in sizes {
        if sum + size > limit {
            count += 1;
            sum = 0;
        }
        sum += size;
    }
    count
}

#[cfg(test)]
mod tests;
