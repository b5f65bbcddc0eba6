use std::collections::HashMap;
use std::hash::Hash;

/// Returns whether two equal elements are at most `k` indexes apart.
pub fn has_nearby_duplicate<T: Eq + Hash + std::fmt::Debug>(xs: &[T], k: usize) -> bool {
    let mut last_index = HashMap::new();
    for (i, x) in xs.iter().enumerate() {
        if let Some(&previous) = last_index.get(x)
            && i - previous <= k
        {
            return true;
        }

        // Only the latest index matters, because it is the closest to every later element.
        last_index.insert(x, i);
    }

    false
}

#[cfg(test)]
mod tests;
