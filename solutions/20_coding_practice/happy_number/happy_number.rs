use std::collections::HashSet;

/// Returns the sum of the squares of the digits.
fn next(mut n: u64, base: u64) -> u64 {
    let mut sum = 0;
    while n > 0 {
        sum += (n % base).pow(2);
        n /= base;
    }
    sum
}

/// Returns whether repeatedly summing squared digits leads from `start` to 1. The base is 2 to 16.
pub fn is_happy(start: u64, base: u64) -> bool {
    let mut seen = HashSet::new();
    let mut n = start;
    while n != 1 {
        // Each number determines the next, so after one repeat the sequence cycles forever.
        if seen.contains(&n) {
            return false;
        }

        seen.insert(n);
        n = next(n, base);
    }

    true
}

#[cfg(test)]
mod tests;
