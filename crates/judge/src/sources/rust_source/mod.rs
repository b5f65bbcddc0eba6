//! Reads Rust sources, mostly to decide whether two are the same code.
//!
//! [`tokens`] is the one canonical form. Fingerprints hash it, so changing it invalidates every
//! cached verdict. [`formatting`] first undoes what rustfmt's settings can change, which is
//! only safe for deciding whether a learner has edited a file.

mod formatting;
pub(crate) mod test_functions;
pub(crate) mod tokens;

pub use formatting::is_equivalent;
pub use tokens::is_punct;
