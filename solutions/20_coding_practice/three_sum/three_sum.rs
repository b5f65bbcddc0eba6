use std::cmp::Ordering;

/// Returns the distinct triplets that add up to 0.
pub fn three_sum(nums: &[i32]) -> Vec<[i32; 3]> {
    let mut sorted = nums.to_vec();
    sorted.sort_unstable();
    let mut triplets = Vec::new();
    for (i, &a) in sorted.iter().enumerate() {
        if i > 0 && sorted[i - 1] == a {
            continue;
        }
        let (mut left, mut right) = (i + 1, sorted.len() - 1);
        while left < right {
            let (b, c) = (sorted[left], sorted[right]);
            match (a + b + c).cmp(&0) {
                Ordering::Less => left += 1,
                Ordering::Greater => right -= 1,
                Ordering::Equal => {
                    triplets.push([a, b, c]);
                    while left < right && sorted[left] == b {
                        left += 1;
                    }
                }
            }
        }
    }
    triplets
}

#[cfg(test)]
mod tests;
