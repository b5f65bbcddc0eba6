//! The build outputs of a dependency group.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

/// The files and search paths that rustc needs to use a dependency group.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Artifacts {
    /// The crates that an exercise can import, with one entry for each file that rustc needs.
    pub crates: Vec<(String, PathBuf)>,
    /// Search paths in the format of rustc's `-L` option.
    pub search: Vec<String>,
}

impl Artifacts {
    /// Returns whether all the files still exist.
    pub(crate) fn usable(&self) -> bool {
        self.crates.iter().all(|(_, path)| path.is_file())
    }
}
