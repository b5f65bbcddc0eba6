use std::fmt::Debug;

/// Returns a longest palindrome in `items`.
pub fn longest_palindrome<T: Eq + Debug>(items: &[T]) -> &[T] {
    let mut best = &items[..0];
    for center in 0..items.len() {
        // Start from the gap before this element, and then from the element itself.
        for (mut start, mut end) in [(center, center), (center, center + 1)] {
            while start > 0 && end < items.len() && items[start - 1] == items[end] {
                start -= 1;
                end += 1;
            }
            if end - start > best.len() {
                best = &items[start..end];
            }
        }
    }
    best
}

#[cfg(test)]
mod tests;
