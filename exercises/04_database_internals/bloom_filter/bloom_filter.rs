//! # Bloom filter
//!
//! A storage engine has twenty sorted runs on disk, and a given key is in at most one of them. One
//! Bloom filter per run avoids nearly all of the wasted reads, and it needs only a few bits of
//! memory per key.
//!
//! Implement `Bloom`. The provided function `positions` returns the two bit positions for a key.
//!
//! 1. `new(bits)` creates an empty filter with that many bits, at least 1. It remembers only which
//!    positions have been used, and not by which keys.
//! 2. There are no false negatives: once a key has been inserted, `may_contain` always returns true
//!    for it. A key's two positions may be the same.
//! 3. There are no avoidable false positives: `may_contain` returns false whenever the bits prove
//!    that the key was never inserted.
//!
//! Example, using the 10-bit filter from the chapter:
//!
//! ```text
//! insert 14    bits 4 and 5    . . . . 4 5 . . . .
//! insert 27    bits 7 and 9    . . . . 4 5 . 7 . 9
//! insert 31    bits 1 and 4    . 1 . . 4 5 . 7 . 9
//! 50?          bits 0 and 5    false
//! 27?          bits 7 and 9    true
//! 41?          bits 1 and 5    true: a false positive
//! ```
//!
//! How it's tested: the tests use the example, plus filters of many sizes with up to 200 keys. The
//! results for the inserted keys and for 2,000 other keys must match exactly, including the false
//! positives.

/// Given: returns the two bit positions for a key, both less than `bits`. They're derived from the
/// key and the sum of its digits so that you can compute them by hand. A real filter uses hash
/// functions.
pub fn positions(key: u64, bits: usize) -> [usize; 2] {
    let (mut rest, mut sum) = (key, 0);
    while rest > 0 {
        sum += rest % 10;
        rest /= 10;
    }
    [key, sum].map(|number| (number % bits as u64) as usize)
}

/// A Bloom filter. The tests don't access its fields, so you can change them.
pub struct Bloom {
    /// The bit array, packed 64 bits per word.
    words: Vec<u64>,
    bits: usize,
}

impl Bloom {
    /// Creates an empty filter.
    pub fn new(bits: usize) -> Self {
        todo!("step 1: allocate the bit array")
    }

    /// Adds a key.
    pub fn insert(&mut self, key: u64) {
        todo!("step 2: record the key")
    }

    /// Returns `false` if the key was definitely never inserted, and `true` if it may have been.
    pub fn may_contain(&self, key: u64) -> bool {
        todo!("step 3: decide whether the key can be ruled out")
    }
}

#[cfg(test)]
mod tests;
