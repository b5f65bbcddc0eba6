use std::collections::HashMap;
use std::fmt::Debug;
use std::hash::Hash;
use std::ops::Range;

/// Returns a longest range in which no element repeats.
pub fn longest_unique<T: Eq + Hash + Debug>(items: &[T]) -> Range<usize> {
    let mut last_seen: HashMap<&T, usize> = HashMap::new();
    let mut start = 0;
    let mut best = 0..0;
    for (i, item) in items.iter().enumerate() {
        if let Some(previous) = last_seen.insert(item, i) {
            // An occurrence before `start` is no longer in the window.
            start = start.max(previous + 1);
        }
        if i + 1 - start > best.len() {
            best = start..i + 1;
        }
    }
    best
}

#[cfg(test)]
mod tests;
