//! Describes the build of one dependency group.

use std::path::PathBuf;

use crate::Toolchain;

/// The settings for building one group.
#[derive(Clone)]
pub struct Build {
    pub toolchain: Toolchain,
    /// The linker for build scripts, if it is not the default.
    pub linker: Option<String>,
    /// The directory that contains `groups/` and the kit crates.
    pub kit: PathBuf,
    pub target: PathBuf,
    pub group: String,
    /// The crates that exercises import.
    pub crates: Vec<String>,
    /// Renamed dependencies, as pairs of package name and import name.
    pub renamed: Vec<(String, String)>,
    /// The number of parallel jobs, or `None` for cargo's default.
    pub jobs: Option<u32>,
}

impl Build {
    /// Returns whether the group uses only kit crates. Such a group has its own lock file and is
    /// built on its own, without a registry. The other groups share one workspace, so that they use
    /// the same versions and features.
    pub(crate) fn is_local(&self) -> bool {
        self.kit
            .join("groups")
            .join(&self.group)
            .join("Cargo.lock")
            .is_file()
    }
}
