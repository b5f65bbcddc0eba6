//! The judge's cache: what its keys depend on, who may use a directory, and how large it may grow.

pub mod disk_use;
pub mod fingerprint;
pub(crate) mod passes;
