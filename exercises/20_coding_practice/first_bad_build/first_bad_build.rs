//! # First Bad Version
//!
//! Version 3.9 was fast, version 4.0 is slow, and there are two thousand builds between them.
//! Testing a build takes ten minutes, so you can't test them all. Write `first_bad`, which does for
//! builds what `git bisect` does for commits.
//!
//! 1. Builds are numbered from 1 to `builds`. Once a build is bad, all later builds are bad too.
//!    Return the first bad build.
//! 2. If all builds are good, or there are no builds, return `None`.
//! 3. Test only builds that exist: never 0 and never `builds + 1`.
//! 4. Use O(log n) tests. You may call `is_bad` at most 130 times.
//! 5. There can be up to 10^19 builds, so the sum of two build numbers can overflow a `u64`.
//!
//! Unlike the well-known problem, this version doesn't guarantee that a bad build exists.
//!
//! Example: there are 10 builds, and builds 7 and later are bad. You test builds 5 (good), 8 (bad),
//! 6 (good) and 7 (bad), so the result is `Some(7)`.
//!
//! The type `impl FnMut(u64) -> bool` means that `is_bad` is a function or a closure. Call it like
//! any other function, as in `is_bad(5)`.
//!
//! How it's tested: the tests cover every build count up to 20 with every possible first bad build,
//! and 10^19 builds where the first bad build is at the start, in the middle, at the end or absent.
//! Calls to `is_bad` are counted, and a search that doesn't terminate is stopped.

/// Returns the first bad build in `1..=builds`.
pub fn first_bad(builds: u64, mut is_bad: impl FnMut(u64) -> bool) -> Option<u64> {
    todo!("step 1: halve the range of candidates; what if no build is bad?")
}

#[cfg(test)]
mod tests;
