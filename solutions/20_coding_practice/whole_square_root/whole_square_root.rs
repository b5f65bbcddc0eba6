/// Returns the integer square root: the largest `r` such that `r * r <= x`.
pub fn whole_root(x: u64) -> u64 {
    // low * low <= x < high * high
    let (mut low, mut high) = (0, 1 << 32);
    while high - low > 1 {
        let mid = low + (high - low) / 2;
        if mid * mid <= x {
            low = mid;
        } else {
            high = mid;
        }
    }
    low
}

#[cfg(test)]
mod tests;
