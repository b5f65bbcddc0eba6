use std::fmt::Debug;

/// Returns all distinct permutations .
pub fn permutations<T: Ord + Clone + Debug>(items: &[T]) -> Vec<Vec<T>> {
    let mut sorted = items.to_vec();
    sorted.sort();
    let mut all = Vec::new();
    extend(
        &sorted,
        &mut vec![false; items.len()],
        &mut Vec::new(),
        &mut all,
    );
    all
}

fn extend<T: Ord + Clone>(
    items: &[T],
    used: &mut [bool],
    chosen: &mut Vec<T>,
    all: &mut Vec<Vec<T>>,
) {
    if chosen.len() == items.len() {
        all.push(chosen.clone());
        return;
    }
    for (i, item) in items.iter().enumerate() {
        // Equal items are always used from left to right.
        if used[i] || (i > 0 && !used[i - 1] && items[i - 1] == *item) {
            continue;
        }
        used[i] = true;
        chosen.push(item.clone());
        extend(items, used, chosen, all);
        chosen.pop();
        used[i] = false;
    }
}

#[cfg(test)]
mod tests;
