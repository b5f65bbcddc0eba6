/// Returns the integer square root: the largest `r` such that `r * r <= x`.
pub fn whole_root(x: u64) -> u64 {
    // Invariant: low * low <= x < high * high.
    let mut low = 0;
    let mut high = x + 1;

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
