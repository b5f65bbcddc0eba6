use std::collections::HashSet;

/// Returns the length of the longest sequence of consecutive integers that all appear in `nums`.
pub fn longest_consecutive(nums: &[i64]) -> usize {
    let values: HashSet<i64> = nums.iter().copied().collect();
    let mut longest = 0;
    for &start in &values {
        // Count each sequence only once, from its smallest value.
        if values.contains(&(start - 1)) {
            continue;
        }
        let (mut end, mut len) = (start, 1);
        while values.contains(&(end + 1)) {
            end += 1;
            len += 1;
        }
        longest = longest.max(len);
    }
    longest
}

#[cfg(test)]
mod tests;
