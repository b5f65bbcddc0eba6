//! # Majority Element
//!
//! You query five replicas (copies of the same data on different machines) and accept the value
//! that more than half of them report. The values support only `==`: you can't hash, sort or clone
//! them. Write `majority`.
//!
//! 1. Return the element that makes up more than half of the slice. Exactly half is not enough. The
//!    slice may be empty.
//! 2. If there is no such element, return `None`, even if an element falls just short.
//! 3. Use at most `2 n` comparisons for `n` elements.
//! 4. Don't allocate.
//!
//! Unlike the well-known problem, this version doesn't guarantee that a majority exists.
//!
//! Example: the majority element of `[2, 1, 2, 3, 2]` is 2, with three votes out of five.
//! `[2, 1, 2, 1]` has none.
//!
//! Before you start: remove two different elements from a slice. If the slice had a majority
//! element, is it still the majority element afterward?
//!
//! How it's tested: all 29,524 slices of up to nine elements drawn from three values are checked by
//! counting each element. Comparisons and allocations are counted on 20,000 elements in worst-case
//! orders.

/// Returns the element that makes up more than half of the slice.
pub fn majority<T: Eq + std::fmt::Debug>(items: &[T]) -> Option<&T> {
    let candidate = candidate(items)?;
    todo!("step 1: does the candidate really have more than half of the votes?")
}

/// Returns the only element that could be the majority, or `None` for an empty slice.
fn candidate<T: Eq + std::fmt::Debug>(items: &[T]) -> Option<&T> {
    todo!("step 2: let different elements cancel out; which one is left?")
}

#[cfg(test)]
mod tests;
