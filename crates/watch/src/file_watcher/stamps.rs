//! File metadata for detecting changes without reading the files.

use std::collections::HashMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

/// A file's modification time and size, plus its ctime and inode number on Unix.
pub(super) type Stamp = (Option<SystemTime>, u64, [i64; 3]);

/// The stamps of everything in a directory tree.
pub(super) type Stamps = HashMap<PathBuf, Stamp>;

/// The device and inode numbers, which distinguish directories that have had the same path.
pub(super) type Identity = [u64; 2];

/// Collects the stamps of everything under `dir`, following symlinks.
pub(super) fn of(dir: &Path) -> Stamps {
    let mut stamps = Stamps::new();
    collect(dir, &mut stamps);
    stamps
}

/// Collects the stamps of the files that exist among `paths`.
pub(super) fn of_files(paths: impl Iterator<Item = PathBuf>) -> Stamps {
    let stamped = |path: PathBuf| fs::metadata(&path).ok().map(|found| (path, stamp(&found)));
    paths.filter_map(stamped).collect()
}

/// Collects the stamps of a project's files.
pub(super) fn of_project(dir: &Path) -> Stamps {
    let listing = backlings_judge::list_project(dir).unwrap_or_default();
    let files = listing.files.into_iter();
    files
        .map(|(name, found)| (name.into(), stamp(&found)))
        .collect()
}

/// The maximum number of entries to scan, which is more than a valid answer can have. The limit
/// also guards against symlink cycles.
const MAX_ENTRIES: usize = 512;

fn collect(dir: &Path, stamps: &mut Stamps) {
    let mut paths = backlings_base::fs_util::entries(dir);
    // Files come first, so that a virtual environment next to the answer can't use up the limit.
    paths.sort_by_cached_key(|path| path.is_dir());
    for path in paths {
        let Ok(found) = fs::metadata(&path) else {
            continue;
        };
        if stamps.len() >= MAX_ENTRIES {
            return;
        }
        stamps.insert(path.clone(), stamp(&found));
        if found.is_dir() {
            collect(&path, stamps);
        }
    }
}

fn stamp(found: &fs::Metadata) -> Stamp {
    (found.modified().ok(), found.len(), unix_fields(found))
}

#[cfg(unix)]
fn unix_fields(found: &fs::Metadata) -> [i64; 3] {
    use std::os::unix::fs::MetadataExt;
    [found.ctime(), found.ctime_nsec(), found.ino().cast_signed()]
}

#[cfg(not(unix))]
fn unix_fields(_: &fs::Metadata) -> [i64; 3] {
    [0; 3]
}

/// Returns the directory's identity, or `None` if it doesn't exist.
#[cfg(unix)]
pub(super) fn identity(path: &Path) -> Option<Identity> {
    use std::os::unix::fs::MetadataExt;
    fs::metadata(path)
        .ok()
        .map(|found| [found.dev(), found.ino()])
}

/// Returns `None` if the directory doesn't exist. Inode numbers aren't available on this platform,
/// so every directory gets the same placeholder value.
#[cfg(not(unix))]
pub(super) fn identity(path: &Path) -> Option<Identity> {
    path.is_dir().then_some([0; 2])
}
