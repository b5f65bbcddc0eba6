use std::cmp::Ordering;
use std::ops::Range;

/// Returns the index of the median of the first, middle (`len / 2`) and last elements of a nonempty
/// slice.
pub fn median_of_three<T: Ord>(xs: &[T]) -> usize {
    let first = 0;
    let middle = xs.len() / 2;
    let last = xs.len() - 1;

    let (low, high) = if xs[first] < xs[last] {
        (first, last)
    } else {
        (last, first)
    };

    // With the two ends in order, the median is the middle element clamped between them.
    if xs[middle] < xs[low] {
        low
    } else if xs[high] < xs[middle] {
        high
    } else {
        middle
    }
}

/// Sorts the slice in place, in O(n log n) worst-case time.
pub fn intro_sort<T: Ord>(xs: &mut [T]) {
    // Perfect pivots need log2(n) levels. Allowing twice as many means that ordinary input rarely
    // falls back to heap sort.
    let depth_limit = 2 * xs.len().checked_ilog2().unwrap_or(0);
    sort_with_limit(xs, depth_limit);
}

/// Runs quicksort for at most `levels_left` levels of partitioning, then sorts whatever remains
/// with heap sort.
fn sort_with_limit<T: Ord>(xs: &mut [T], mut levels_left: u32) {
    let mut rest = xs;
    while rest.len() > 1 {
        if levels_left == 0 {
            // The pivots have been bad, so switch to a sort with an O(n log n) worst case.
            return heap_sort(rest);
        }
        // Each iteration partitions one level deeper, so it counts like a recursive call.
        levels_left -= 1;

        // Elements equal to the pivot are already in place, so duplicates aren't partitioned again.
        let equal = partition(rest, median_of_three(rest));
        let (front, greater) = rest.split_at_mut(equal.end);
        let less = &mut front[..equal.start];

        // Recurse into the shorter side and loop on the longer one, which keeps the stack at most
        // log2(n) calls deep.
        let (shorter, longer) = if less.len() < greater.len() {
            (less, greater)
        } else {
            (greater, less)
        };
        sort_with_limit(shorter, levels_left);
        rest = longer;
    }
}

/// Partitions `xs` into elements less than, equal to and greater than the one at `pivot`. Returns
/// the range of the equal elements. Sorted input stays sorted, so it keeps yielding good pivots.
/// Makes at most 1.5n comparisons.
fn partition<T: Ord>(xs: &mut [T], pivot: usize) -> Range<usize> {
    xs[..=pivot].rotate_right(1);
    let (mut equal, mut next, mut greater) = (0, 1, xs.len());
    while next < greater {
        match xs[next].cmp(&xs[equal]) {
            Ordering::Less => {
                xs.swap(next, equal);
                equal += 1;
                next += 1;
            }
            Ordering::Equal => next += 1,
            Ordering::Greater => {
                greater -= 1;
                while greater > next && xs[greater] > xs[equal] {
                    greater -= 1;
                }
                xs.swap(next, greater);
            }
        }
    }
    equal..greater
}

/// Sorts the slice in place with at most 2n * (floor(log2 n) + 1) comparisons.
fn heap_sort<T: Ord>(xs: &mut [T]) {
    for root in (0..xs.len() / 2).rev() {
        sift_down(xs, root);
    }
    for end in (1..xs.len()).rev() {
        xs.swap(0, end);
        sift_down(&mut xs[..end], 0);
    }
}

fn sift_down<T: Ord>(xs: &mut [T], mut root: usize) {
    loop {
        let mut child = 2 * root + 1;
        if child >= xs.len() {
            return;
        }
        if child + 1 < xs.len() && xs[child] < xs[child + 1] {
            child += 1;
        }
        if xs[root] >= xs[child] {
            return;
        }
        xs.swap(root, child);
        root = child;
    }
}

#[cfg(test)]
mod tests;
