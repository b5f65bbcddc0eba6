use std::ops::Range;

/// Returns the indexes at which `target` occurs, or an empty range at its insertion point.
pub fn find_range(sorted: &[i64], target: i64) -> Range<usize> {
    let start = first_index(sorted.len(), |i| sorted[i] >= target);
    let end = first_index(sorted.len(), |i| sorted[i] > target);
    start..end
}

/// Returns the first index for which a monotonic condition holds, or `len` if there is none.
fn first_index(len: usize, holds: impl Fn(usize) -> bool) -> usize {
    let (mut low, mut high) = (0, len);
    while low < high {
        let middle = low + (high - low) / 2;
        if holds(middle) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    low
}

#[cfg(test)]
mod tests;
