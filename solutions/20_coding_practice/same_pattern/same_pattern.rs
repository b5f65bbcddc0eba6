use std::collections::HashMap;
use std::hash::Hash;

/// Returns whether the slices are isomorphic, meaning that a one-to-one mapping turns `a` into `b`.
pub fn same_pattern<A: Eq + Hash, B: Eq + Hash>(a: &[A], b: &[B]) -> bool {
    if a.len() != b.len() {
        return false;
    }
    let mut forward = HashMap::new();
    let mut backward = HashMap::new();
    for (x, y) in a.iter().zip(b) {
        // The first occurrence of a value decides what it maps to.
        let expected_y = *forward.entry(x).or_insert(y);
        let expected_x = *backward.entry(y).or_insert(x);
        if y != expected_y || x != expected_x {
            return false;
        }
    }
    true
}

#[cfg(test)]
mod tests;
