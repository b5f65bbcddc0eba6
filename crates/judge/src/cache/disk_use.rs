//! Measures the judge's cache and limits its size.
//!
//! Every exercise that is built leaves a test binary and incremental compilation state behind. They
//! only speed up the next save, so the least recently used (LRU) ones are evicted.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::fs;
use std::path::{Path, PathBuf};

use backlings_base::fs_util::entries;
use backlings_base::logging::LogError;
use backlings_base::supervise::Cancel;
use walkdir::WalkDir;

use super::{BINARIES, DEPENDENCIES, INCREMENTAL, locks};
use crate::cleanup;

/// The number of exercises whose build outputs are kept.
const KEPT_BUILDS: usize = 8;

/// The size of a cache, in bytes.
#[derive(Clone, Copy, Debug)]
pub struct CacheSize {
    pub total: u64,
    /// The part that the dependency groups use.
    pub dependencies: u64,
}

/// Deletes the build outputs of all but the most recently judged exercises. This can take a
/// while, so call it after showing a verdict. Errors are ignored, because the next call tries
/// again.
pub fn evict_old_builds(cache: &Path, cancel: &Cancel) {
    let mut builds = Vec::new();
    for (name, paths) in build_outputs(cache) {
        // Anything that doesn't belong to an exercise may be a running compiler's temporary file.
        if let Some(last_used) = locks::last_used(cache, &name) {
            builds.push((Reverse(last_used), name, paths));
        }
    }
    builds.sort();

    for (_, name, paths) in builds.iter().skip(KEPT_BUILDS) {
        if cancel.is_cancelled() {
            return;
        }
        // Skip an exercise that another thread or process is judging.
        if let Some(_lock) = locks::try_lock(cache, name) {
            log::debug!("evicting the build of {name}, which is not among the last {KEPT_BUILDS}");
            for path in paths {
                remove(path);
            }
        }
    }
}

/// Returns the files and directories that rustc has written, grouped by exercise name.
fn build_outputs(cache: &Path) -> HashMap<String, Vec<PathBuf>> {
    let mut outputs: HashMap<_, Vec<_>> = HashMap::new();
    for dir in [BINARIES, INCREMENTAL] {
        for path in entries(&cache.join(dir)) {
            if let Some(name) = path.file_prefix() {
                let name = name.to_string_lossy().into_owned();
                outputs.entry(name).or_default().push(path);
            }
        }
    }
    outputs
}

/// Measures the cache by visiting every file in it.
pub fn cache_size(cache: &Path) -> CacheSize {
    let mut size = CacheSize {
        total: 0,
        dependencies: 0,
    };
    for path in entries(cache) {
        let bytes = tree_size(&path);
        size.total += bytes;
        if path.ends_with(DEPENDENCIES) {
            size.dependencies += bytes;
        }
    }
    size
}

/// Removes a file or directory. A directory is renamed first, so that rustc never sees half of it if
/// the removal is interrupted.
fn remove(path: &Path) {
    if fs::remove_file(path).is_err() {
        let evicted = path.with_extension("evicted");
        fs::rename(path, &evicted).log_error(format_args!("evicting {}", path.display()));
        cleanup::remove_dir(&evicted);
    }
}

/// Returns the size of a file or directory tree, without following symbolic links.
fn tree_size(path: &Path) -> u64 {
    WalkDir::new(path)
        .follow_root_links(false)
        .into_iter()
        .filter_map(|entry| entry.ok()?.metadata().ok())
        .filter(|metadata| !metadata.is_dir())
        .map(|file| size_per_link(&file))
        .sum()
}

/// Cargo and rustc use hard links, so each link counts for its share of the file.
#[cfg(unix)]
fn size_per_link(file: &fs::Metadata) -> u64 {
    file.len() / std::os::unix::fs::MetadataExt::nlink(file).max(1)
}

#[cfg(not(unix))]
fn size_per_link(file: &fs::Metadata) -> u64 {
    file.len()
}
