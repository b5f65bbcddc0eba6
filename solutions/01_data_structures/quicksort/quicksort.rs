use std::cmp::Ordering;
use std::ops::Range;

/// Partitions `xs` into elements less than, equal to and greater than the one at `pivot`. Returns
/// the range of the equal elements.
pub fn partition<T: Ord>(xs: &mut [T], pivot: usize) -> Range<usize> {
    xs.swap(0, pivot);
    // Invariant: `..equal` is less than the pivot, `equal..next` is equal to it, and `greater..` is
    // greater.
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
                // `next` stays, because the element that is swapped in hasn't been compared yet.
                greater -= 1;
                xs.swap(next, greater);
            }
        }
    }
    equal..greater
}

/// Sorts the slice in place.
pub fn quicksort<T: Ord>(xs: &mut [T]) {
    let mut rest = xs;
    while rest.len() > 1 {
        let equal = partition(rest, rest.len() / 2);
        let (front, greater) = rest.split_at_mut(equal.end);
        let less = &mut front[..equal.start];

        // Recurse into the shorter side and loop on the longer one. Each call then gets at most
        // half of the elements, so the stack depth is O(log n) even with bad pivots.
        let (shorter, longer) = if less.len() < greater.len() {
            (less, greater)
        } else {
            (greater, less)
        };
        quicksort(shorter);
        rest = longer;
    }
}

#[cfg(test)]
mod tests;
