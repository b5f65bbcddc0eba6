use std::collections::BinaryHeap;

/// Returns the `k` points that are closest to the origin.
pub fn k_closest(points: impl Iterator<Item = (i32, i32)>, k: usize) -> Vec<(i32, i32)> {
    // The top of this max-heap is the worst point that is still kept.
    let mut heap = BinaryHeap::new();
    for (x, y) in points {
        heap.push((x * x + y * y, x, y));
        if heap.len() > k {
            heap.pop();
        }
    }
    heap.into_iter().map(|(_, x, y)| (x, y)).collect()
}

#[cfg(test)]
mod tests;
