/// Returns whether the sizes can be partitioned into two subsets with equal sums.
pub fn can_halve(sizes: &[u32]) -> bool {
    let total: u32 = sizes.iter().sum();
    if total % 2 == 1 {
        return false;
    }
    // `possible[sum]` is whether some subset of the jobs so far adds up to `sum`.
    let half = total as usize / 2;
    let mut possible = vec![false; half + 1];
    possible[0] = true;
    for &size in sizes {
        let size = size as usize;
        // Iterate from high to low so that the entries we read don't include this job yet.
        for sum in (size..=half).rev() {
            possible[sum] |= possible[sum - size];
        }
    }
    possible[half]
}

#[cfg(test)]
mod tests;
