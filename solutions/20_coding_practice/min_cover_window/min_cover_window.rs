use std::collections::HashMap;
use std::hash::Hash;
use std::ops::Range;

/// Returns the minimum window: a shortest range of `text` that contains all of `need`.
pub fn min_cover<T: Ord + Hash>(text: &[T], need: &[T]) -> Option<Range<usize>> {
    if need.is_empty() {
        return Some(0..0);
    }
    // How many more of each element the window needs. A negative count is a surplus.
    let mut needed: HashMap<&T, isize> = HashMap::new();
    for item in need {
        *needed.entry(item).or_default() += 1;
    }
    let mut missing = need.len();
    let mut start = 0;
    let mut best: Option<Range<usize>> = None;
    for (i, item) in text.iter().enumerate() {
        let end = i + 1;
        if let Some(count) = needed.get_mut(item) {
            if *count > 0 {
                missing -= 1;
            }
            *count -= 1;
        }
        while missing == 0 {
            if best.as_ref().is_none_or(|best| end - start < best.len()) {
                best = Some(start..end);
            }
            if let Some(count) = needed.get_mut(&text[start]) {
                *count += 1;
                if *count > 0 {
                    missing += 1;
                }
            }
            start += 1;
        }
    }
    best
}

#[cfg(test)]
mod tests;
