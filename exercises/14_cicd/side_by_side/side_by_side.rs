//! # Check schema compatibility between two releases
//!
//! During a rollout, two releases use the same table. Implement `together`, a compatibility check
//! that a pipeline could run before it deploys. It returns whether both of these guarantees hold:
//!
//! 1. No query fails. The database rejects any query that names a column that isn't in `columns`.
//! 2. Neither release reads a missing or stale value from a row that the other one has saved. When
//!    a release saves a row, only the columns in its `writes` are up to date afterward.
//!
//! Each release has already been tested with the rows that it saves itself, so don't check those.
//! The lists are unordered. They can be empty and can contain duplicates. Names are case-sensitive.
//!
//! ```text
//! columns: name, first, last
//! v1 reads name          and writes name                   v1 with v2: true
//! v2 reads name          and writes name, first, last      v2 with v3: true
//! v3 reads first, last   and writes name, first, last      v1 with v3: false
//! ```
//!
//! How it's tested: the tests run the migration steps from the chapter, forward and backward, and
//! then try every pair of small releases.

#[derive(Debug, Clone)]
pub struct Release {
    pub reads: Vec<&'static str>,
    pub writes: Vec<&'static str>,
}

/// Checks schema compatibility: returns whether both releases can use these columns at once.
pub fn together(a: &Release, b: &Release, columns: &[&str]) -> bool {
    todo!("step 1: decide whether the two releases can share the table")
}

#[cfg(test)]
mod tests;
