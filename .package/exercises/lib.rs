//! The official course's `exercises` directory, for the build script of backlings. It has a package
//! of its own because crates.io limits the size of each package.

/// The location of the exercises on the machine that compiles this crate.
pub const DIR: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/exercises");
