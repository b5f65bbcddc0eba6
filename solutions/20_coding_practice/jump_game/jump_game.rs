/// Returns whether the last index is reachable from the first.
pub fn can_reach_end(ranges: &[u32]) -> bool {
    let mut farthest = 0;
    for (i, &range) in ranges.iter().enumerate() {
        if i > farthest {
            return false;
        }
        farthest = farthest.max(i + range as usize);
    }
    true
}

#[cfg(test)]
mod tests;
