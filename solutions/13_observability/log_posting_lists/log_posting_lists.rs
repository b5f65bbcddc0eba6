use std::cmp::Ordering;
use std::collections::BTreeMap;

pub fn index(lines: &[&str]) -> BTreeMap<String, Vec<usize>> {
    let mut lists = BTreeMap::<String, Vec<usize>>::new();
    for (line, number) in lines.iter().zip(1..) {
        for word in line.split(' ').filter(|word| !word.is_empty()) {
            let list = lists.entry(word.into()).or_default();
            if list.last() != Some(&number) {
                list.push(number);
            }
        }
    }
    lists
}

/// Returns the intersection of two posting lists.
pub fn both<T: Ord + Copy>(a: &[T], b: &[T]) -> Vec<T> {
    let (mut i, mut j, mut common) = (0, 0, Vec::new());
    while i < a.len() && j < b.len() {
        match a[i].cmp(&b[j]) {
            Ordering::Less => i += 1,
            Ordering::Greater => j += 1,
            Ordering::Equal => {
                common.push(a[i]);
                i += 1;
                j += 1;
            }
        }
    }
    common
}

#[cfg(test)]
mod tests;
