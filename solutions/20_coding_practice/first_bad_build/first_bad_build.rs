/// Returns the first bad build in `1..=builds`.
pub fn first_bad(builds: u64, mut is_bad: impl FnMut(u64) -> bool) -> Option<u64> {
    if builds == 0 {
        return None;
    }

    // If any build is bad, the first bad build is in `low..=high`.
    let (mut low, mut high) = (1, builds);
    while low < high {
        // `(low + high) / 2` could overflow, but the distance between the bounds always fits.
        let middle = low + (high - low) / 2;
        if is_bad(middle) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }

    if is_bad(low) { Some(low) } else { None }
}

#[cfg(test)]
mod tests;
