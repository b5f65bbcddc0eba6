//! The judge's cache: what its keys depend on, who may use a directory, and how large it may grow.

pub mod disk_use;
pub mod fingerprint;
pub(crate) mod locks;
pub(crate) mod passes;

/// The name of the cache in the state directory.
pub(crate) const CACHE: &str = "cache";

/// The cache subdirectory that corresponds to the workspace root.
pub(crate) const STAGE: &str = "stage";

/// The cache subdirectory that holds test binaries.
pub(crate) const BINARIES: &str = "bin";

/// The cache subdirectory that holds rustc's incremental compilation state.
pub(crate) const INCREMENTAL: &str = "incremental";

/// The cache subdirectory in which cargo builds the dependency groups.
pub(crate) const DEPENDENCIES: &str = "deps";
