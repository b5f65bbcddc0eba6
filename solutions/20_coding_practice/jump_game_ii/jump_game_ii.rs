/// Returns the fewest jumps from the first index to the last.
pub fn min_jumps(ranges: &[u32]) -> Option<usize> {
    // `jumps` jumps reach every index up to `end`, and one more reaches up to `farthest`.
    let (mut jumps, mut end, mut farthest) = (0, 0, 0);
    for (i, &range) in ranges.iter().enumerate() {
        if i > farthest {
            return None;
        }
        if i > end {
            jumps += 1;
            end = farthest;
        }
        farthest = farthest.max(i + range as usize);
    }
    Some(jumps)
}

#[cfg(test)]
mod tests;
