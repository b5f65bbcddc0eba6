use std::cmp::Reverse;
use std::collections::{BinaryHeap, HashMap, HashSet, VecDeque};
use std::hash::Hash;

pub mod slow;

pub fn dedup_in_order<T: Eq + Hash + Clone>(items: &[T]) -> Vec<T> {
    // A set lookup takes O(1) time, whereas `Vec::contains` scans everything kept so far.
    let mut seen = HashSet::with_capacity(items.len());
    items
        .iter()
        .filter(|&item| seen.insert(item))
        .cloned()
        .collect()
}

pub fn top_k<T: Ord + Clone>(items: &[T], k: usize) -> Vec<usize> {
    // A heap of only k items makes each step O(log k). Its top is the worst item kept so far: the
    // smallest, with ties going to the latest.
    let mut best = BinaryHeap::new();
    for (i, item) in items.iter().enumerate() {
        best.push((Reverse(item), i));
        if best.len() > k {
            best.pop();
        }
    }
    best.into_sorted_vec().into_iter().map(|(_, i)| i).collect()
}

pub fn join_totals<T: Eq + Hash + Clone>(customers: &[T], orders: &[(T, u64)]) -> Vec<u64> {
    // A hash join: one pass over the orders, instead of one pass for each customer.
    let mut totals: HashMap<&T, u64> = customers.iter().map(|customer| (customer, 0)).collect();
    for (customer, cents) in orders {
        if let Some(total) = totals.get_mut(customer) {
            *total += cents;
        }
    }

    customers.iter().map(|customer| totals[customer]).collect()
}

pub fn window_max<T: Ord + Clone>(items: &[T], w: usize) -> Vec<T> {
    let mut maxima = Vec::new();
    if w == 0 {
        return maxima;
    }

    // A monotonic deque of indexes. Their items decrease from front to back, so the front is the
    // window's maximum. Each index is pushed and popped at most once, which takes O(n) time in all.
    let mut candidates: VecDeque<usize> = VecDeque::new();
    for (i, item) in items.iter().enumerate() {
        // An older item that is no larger than this one is never needed again.
        while candidates.back().is_some_and(|&j| items[j] <= *item) {
            candidates.pop_back();
        }
        candidates.push_back(i);

        let front_left_window = i - candidates[0] >= w;
        if front_left_window {
            candidates.pop_front();
        }

        let window_is_full = i + 1 >= w;
        if window_is_full {
            maxima.push(items[candidates[0]].clone());
        }
    }
    maxima
}

#[cfg(test)]
mod tests;
