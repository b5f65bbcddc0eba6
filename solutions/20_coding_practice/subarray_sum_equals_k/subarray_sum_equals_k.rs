use std::collections::HashMap;

/// Returns the number of nonempty subarrays whose sum is `k`.
pub fn subarray_sum(nums: &[i32], k: i32) -> u64 {
    // How often each prefix sum has occurred, starting with the empty prefix.
    let mut seen: HashMap<i32, u64> = HashMap::from([(0, 1)]);
    let mut sum = 0;
    let mut total = 0;
    for &num in nums {
        sum += num;
        total += seen.get(&(sum - k)).unwrap_or(&0);
        *seen.entry(sum).or_default() += 1;
    }
    total
}

#[cfg(test)]
mod tests;
