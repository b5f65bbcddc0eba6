//! # State the bound, then prove it by counting
//!
//! "And what does that cost?" First answer this for eight given functions. Then write four of your own, each
//! within a budget. A step is a look at an element, a comparison or a hash.
//!
//! 1. `claims` gives the time and the extra space of one call of `a` to `h`, in the worst case. Name the
//!    tightest class. Their input is sorted. Copying an element takes time too.
//! 2. `count_of` counts a value in a sorted slice. It has 6 * log2(n) + 10 steps, and allocates nothing.
//! 3. `first_of_each` keeps the first of all equal values, in their order. It has 12 * n steps.
//! 4. `top_k` gives the k largest values, largest first, with repeats. If there are fewer, it gives all. It
//!    has O(n log k) steps, and O(k) extra space. k can be any `usize`.
//! 5. `longest_unique` gives the length of the longest stretch without two equal values. It has 12 * n
//!    steps.
//!
//! An example: for [3, 1, 3, 2], the first of each are [3, 1, 2], and the top 2 are [3, 3]. The longest
//! stretch is [1, 3, 2], with length 3.
//!
//! Before you write: which input makes each of your functions work hardest?
//!
//! How it is judged: the given functions run on 32 and on 512 elements, and their growth is compared with
//! your claims. Yours run against slow models, and then on 4,096 elements with counted steps and memory.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, HashMap, HashSet};
use std::hash::Hash;

/// A number that counts the looks at it. `*item` is its value.
pub type Item = counted::Probe<usize>;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Class {
    Constant,
    Log,
    Linear,
    NLogN,
    Quadratic,
}

// The functions a to h are given. Leave them as they are.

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

/// (time, extra space) of `a` to `h`.
pub fn claims() -> [(Class, Class); 8] {
    use Class::*;
    todo!("step 1: name the classes")
}

pub fn count_of<T: Ord>(sorted: &[T], value: &T) -> usize {
    todo!("step 2: find both ends of the equal values")
}

pub fn first_of_each<T: Eq + Hash + Copy>(xs: &[T]) -> Vec<T> {
    todo!("step 3: remember what you have seen")
}

pub fn top_k<T: Ord + Copy>(xs: &[T], k: usize) -> Vec<T> {
    todo!("step 4: keep only the best so far")
}

pub fn longest_unique<T: Eq + Hash + Copy>(xs: &[T]) -> usize {
    todo!("step 5: slide a window")
}

#[cfg(test)]
mod tests;
