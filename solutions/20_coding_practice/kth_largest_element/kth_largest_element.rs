use std::cmp::Ordering;
use std::fmt::Debug;

/// Returns the `k`th largest element, counting from 1.
pub fn kth_largest<T: Ord + Copy + Debug>(
    items: &mut [T],
    k: usize,
    mut random: impl FnMut(usize) -> usize,
) -> Option<T> {
    if k == 0 || k > items.len() {
        return None;
    }
    let target = items.len() - k;
    let (mut low, mut high) = (0, items.len());
    loop {
        items.swap(low, low + random(high - low));
        let (equal, greater) = partition(&mut items[low..high]);
        if target < low + equal {
            high = low + equal;
        } else if target >= low + greater {
            low += greater;
        } else {
            return Some(items[target]);
        }
    }
}

/// Partitions around the first element, and returns where the equal and the greater items start.
fn partition<T: Ord>(items: &mut [T]) -> (usize, usize) {
    // `items[equal]` always equals the pivot, because the equal group is never empty.
    let (mut equal, mut next, mut greater) = (0, 1, items.len());
    while next < greater {
        match items[next].cmp(&items[equal]) {
            Ordering::Less => {
                items.swap(equal, next);
                equal += 1;
                next += 1;
            }
            Ordering::Equal => next += 1,
            Ordering::Greater => {
                greater -= 1;
                items.swap(next, greater);
            }
        }
    }
    (equal, greater)
}

#[cfg(test)]
mod tests;
