use std::fmt::Debug;

/// Returns all distinct subsets.
pub fn subsets<T: Ord + Clone + Debug>(items: &[T]) -> Vec<Vec<T>> {
    let mut sorted = items.to_vec();
    sorted.sort();
    let mut all = Vec::new();
    extend(&sorted, &mut Vec::new(), &mut all);
    all
}

fn extend<T: Ord + Clone>(rest: &[T], chosen: &mut Vec<T>, all: &mut Vec<Vec<T>>) {
    all.push(chosen.clone());
    for (i, item) in rest.iter().enumerate() {
        if i > 0 && rest[i - 1] == *item {
            continue;
        }
        chosen.push(item.clone());
        extend(&rest[i + 1..], chosen, all);
        chosen.pop();
    }
}

#[cfg(test)]
mod tests;
