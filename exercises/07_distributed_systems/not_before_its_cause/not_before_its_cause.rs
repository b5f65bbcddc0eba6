//! # Causal delivery: is this write ready to apply?
//!
//! Ann uploads a photo at replica 0. Ben sees it at replica 1 and posts a comment. The comment
//! reaches replica 2 before the photo does. It has to wait, or readers would see a comment on a
//! photo that doesn't exist. This is called causal delivery.
//!
//! Implement `ready`, which returns whether a write from replica `from` can be applied locally now.
//! `applied[r]` is the number of writes from replica `r` that have been applied locally. `write[r]`
//! is the number that had been applied at `from` when the write was made, including the write
//! itself. Both slices have one entry per replica. The network can reorder and duplicate writes. A
//! write is ready unless applying it would break one of these guarantees:
//!
//! 1. Each replica's writes are applied exactly once, in the order in which it made them.
//! 2. No write is applied before a write that it could depend on, which is anything that its author
//!    could have seen.
//!
//! Example: the photo is [1, 0, 0] from replica 0, and the comment is [1, 1, 0] from replica 1.
//! When `applied` is [0, 0, 0], only the photo is ready. When it is [1, 0, 0], only the comment is.
//!
//! Before you start: `applied` is [5, 0, 2]. Does the comment still have anything to wait for?
//!
//! How it's tested: the tests cover examples of each rule and all vectors for one to four replicas
//! with counts from 0 to 2. Counts can be large, but they are always less than `u64::MAX`.

/// The causal delivery check: returns whether the write from replica `from` can be applied now.
pub fn ready(write: &[u64], from: usize, applied: &[u64]) -> bool {
    todo!("step 1: decide whether it is safe to apply this write")
}

#[cfg(test)]
mod tests;
