//! Observes the files that a server writes, without knowing their format.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// Returns the size of each file in `dir` and its subdirectories.
pub fn file_sizes(dir: &Path) -> BTreeMap<PathBuf, u64> {
    let mut sizes = BTreeMap::new();
    for entry in fs::read_dir(dir).into_iter().flatten().flatten() {
        match entry.metadata() {
            Ok(metadata) if metadata.is_dir() => sizes.extend(file_sizes(&entry.path())),
            Ok(metadata) => sizes.extend([(entry.path(), metadata.len())]),
            // The server has just renamed or deleted it.
            Err(_) => {}
        }
    }
    sizes
}
