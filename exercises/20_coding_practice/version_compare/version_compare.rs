//! # Compare Version Numbers
//!
//! A deployment tool refuses to downgrade, so it has to know which of two versions is newer.
//! Version strings come from people and from build servers, in all kinds of formats. Write
//! `compare_versions`.
//!
//! 1. A version is one or more numbers separated by dots. Compare the components numerically, and
//!    let the first difference decide: 1.10 is newer than 1.9.
//! 2. Missing trailing components count as 0, so 1 and 1.0.0 are the same version. Leading zeros
//!    are ignored.
//! 3. A version has up to 100,000 components, each between 0 and 2^31 - 1 and without a sign.
//! 4. Return `None` if any component of either string isn't a number, as in "1.x" or "1..2".
//! 5. The running time must be linear in the length of the strings.
//!
//! Example: `compare_versions("1.2", "1.10")` returns `Some(Ordering::Less)`.
//!
//! `Ordering` is an enum with the variants `Less`, `Equal` and `Greater`. For two numbers,
//! `x.cmp(&y)` returns one of them.
//!
//! How it's tested: the tests cover examples for each rule, as well as 3,000 random versions
//! checked against a reference that pads all components to the same width. The time for 100,000
//! components is compared with the time for a few hundred.

use std::cmp::Ordering;

/// Parses the components of a version. Returns `None` if one of them isn't a number.
fn numbers(version: &str) -> Option<Vec<u64>> {
    todo!("step 1: split the string at the dots, and parse each component")
}

/// Compares two versions, with the older one ordered first. Returns `None` if either is invalid.
pub fn compare_versions(a: &str, b: &str) -> Option<Ordering> {
    let a = numbers(a)?;
    let b = numbers(b)?;
    todo!("step 2: compare the components from left to right")
}

#[cfg(test)]
mod tests;
