use std::cmp::Reverse;
use std::collections::{BinaryHeap, HashMap, HashSet};
use std::hash::Hash;

/// A number that counts how often it is accessed. `*item` is its value.
pub type Item = counted::Probe<usize>;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Class {
    Constant,
    Log,
    Linear,
    NLogN,
    Quadratic,
}

// Functions a through h are provided. Descriptive names would give away their complexity.

pub fn a(xs: Vec<Item>) -> usize {
    xs.windows(2).filter(|pair| pair[0] == pair[1]).count()
}

pub fn b(xs: Vec<Item>) -> usize {
    let mut seen = Vec::new();
    for x in xs {
        if !seen.contains(&x) {
            seen.push(x);
        }
    }
    seen.len()
}

pub fn c(xs: Vec<Item>) -> usize {
    xs.partition_point(|x| **x < 7)
}

pub fn d(xs: Vec<Item>) -> usize {
    xs.iter().map(|x| xs.partition_point(|y| y < x)).sum()
}

pub fn e(xs: Vec<Item>) -> usize {
    if xs.is_empty() {
        return 0;
    }
    e(xs[1..].to_vec()) + *xs[0]
}

pub fn f(xs: Vec<Item>) -> usize {
    if xs.len() < 2 {
        return 0;
    }
    f(xs[..xs.len() / 2].to_vec()) + 1
}

pub fn g(mut xs: Vec<Item>) -> usize {
    xs.push(Item::new(0));
    xs.len()
}

pub fn h(xs: Vec<Item>) -> usize {
    let (mut left, mut pairs) = (0, 0);
    for right in 0..xs.len() {
        while *xs[left] * 2 < *xs[right] {
            left += 1;
        }
        pairs += right - left;
    }
    pairs
}

/// Returns the (time, auxiliary space) complexity of `a` through `h`.
pub fn claims() -> [(Class, Class); 8] {
    use Class::*;
    [
        (Linear, Constant),     // one comparison per adjacent pair
        (Quadratic, Linear),    // `contains` is a loop
        (Log, Constant),        // one binary search
        (NLogN, Constant),      // n binary searches
        (Quadratic, Quadratic), // all copies live until the innermost call returns
        (Linear, Linear),       // copies of n/2 + n/4 + ...
        (Linear, Linear),       // a full vector has to reallocate
        (Linear, Constant),     // `left` never moves backward
    ]
}

pub fn count_of<T: Ord>(sorted: &[T], value: &T) -> usize {
    // Two binary searches take O(log n) time, even if every element equals the value.
    sorted.partition_point(|x| x <= value) - sorted.partition_point(|x| x < value)
}

/// Removes duplicates and preserves the order.
pub fn first_of_each<T: Eq + Hash + Copy>(xs: &[T]) -> Vec<T> {
    // `insert` returns false for a duplicate, and takes O(1) time on average.
    let mut seen = HashSet::new();
    xs.iter().copied().filter(|&x| seen.insert(x)).collect()
}

pub fn top_k<T: Ord + Copy>(xs: &[T], k: usize) -> Vec<T> {
    // A min-heap of the k largest values so far. Its bounded size makes each step O(log k).
    let mut best = BinaryHeap::new();
    for &x in xs {
        best.push(Reverse(x));
        if best.len() > k {
            best.pop();
        }
    }
    best.into_sorted_vec().into_iter().map(|x| x.0).collect()
}

pub fn longest_unique<T: Eq + Hash + Copy>(xs: &[T]) -> usize {
    // A sliding window: `start..=i` never contains a duplicate.
    let mut last_seen = HashMap::new();
    let mut start = 0;
    let mut longest = 0;

    for (i, x) in xs.iter().enumerate() {
        if let Some(previous) = last_seen.insert(x, i) {
            // Jump past the duplicate, unless it has already left the window.
            start = start.max(previous + 1);
        }
        longest = longest.max(i + 1 - start);
    }
    longest
}

#[cfg(test)]
mod tests;
