//! Atomic file replacement: after a crash, a file has either its old or its new contents.

use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use backlings_base::fs_util::TEMPORARY_SUFFIX;
use backlings_base::logging::LogError;
use jiff::Timestamp;

use super::disk::{Disk, RealDisk, Stat};
use crate::error::StateError;

/// The age at which a temporary file is considered abandoned.
const ABANDONED: Duration = Duration::from_secs(60);

/// Creates or replaces a file atomically. Permissions are preserved, and if `path` is a symbolic
/// link, its target is replaced. Once this returns, the contents survive a power failure.
///
/// # Errors
/// Fails if the directory isn't writable or the disk is full. The old contents are left intact.
pub fn write_atomically(path: &Path, bytes: &[u8]) -> Result<(), StateError> {
    let target = follow(path).map_err(StateError::io("write", path))?;
    replace(&RealDisk, &target, bytes)
}

/// Like [`write_atomically`], but uses `disk` and replaces a symbolic link instead of following it.
///
/// # Errors
/// See [`write_atomically`].
pub fn replace(disk: &dyn Disk, path: &Path, bytes: &[u8]) -> Result<(), StateError> {
    remove_leftovers(disk, parent_dir(path), ABANDONED);
    let temporary = stage(disk, path, bytes)?;
    commit(disk, &temporary, path)
}

/// Writes and syncs a temporary file next to `path`, and returns the temporary file's path.
pub fn stage(disk: &dyn Disk, path: &Path, bytes: &[u8]) -> Result<PathBuf, StateError> {
    write_temporary(disk, path, bytes, |temporary| disk.sync(temporary))
        .map_err(StateError::io("write", path))
}

/// Renames a staged file into place and syncs its directory.
pub fn commit(disk: &dyn Disk, temporary: &Path, path: &Path) -> Result<(), StateError> {
    // This fails harmlessly if the file is new or the file system has no permissions.
    log_unless_missing(
        disk.copy_mode(path, temporary),
        "copying the permissions of",
        path,
    );

    if let Err(error) = disk.rename(temporary, path) {
        discard(disk, temporary);
        return Err(StateError::io("write", path)(error));
    }

    let folder = parent_dir(path);
    disk.sync_dir(folder)
        .map_err(StateError::io("write", folder))
}

/// Replaces a file atomically but without syncing, so it may be lost in a power failure.
pub(crate) fn replace_without_sync(disk: &dyn Disk, path: &Path, bytes: &[u8]) -> io::Result<()> {
    write_temporary(disk, path, bytes, |temporary| disk.rename(temporary, path)).map(drop)
}

/// Writes a temporary file next to `path` and calls `finish` on it. A failure removes the file.
fn write_temporary(
    disk: &dyn Disk,
    path: &Path,
    bytes: &[u8],
    finish: impl FnOnce(&Path) -> io::Result<()>,
) -> io::Result<PathBuf> {
    let temporary = create_temporary(disk, parent_dir(path))?;
    disk.append(&temporary, bytes)
        .and_then(|()| finish(&temporary))
        .inspect_err(|_| discard(disk, &temporary))?;
    Ok(temporary)
}

/// Removes a file that is harmless if it stays.
pub(crate) fn discard(disk: &dyn Disk, path: &Path) {
    log_unless_missing(disk.remove(path), "removing", path);
}

/// Like [`LogError::log_error`], for an action on a file that doesn't have to exist.
#[track_caller]
pub(crate) fn log_unless_missing<T>(result: io::Result<T>, action: &str, path: &Path) -> Option<T> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => None,
        result => result.log_error(format_args!("{action} {}", path.display())),
    }
}

fn create_temporary(disk: &dyn Disk, folder: &Path) -> io::Result<PathBuf> {
    let mut number = 0;
    loop {
        let name = format!(".{}-{number}{TEMPORARY_SUFFIX}", std::process::id());
        let path = folder.join(name);
        match disk.create(&path) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists && number < 1000 => {
                number += 1;
            }
            done => return done.map(|()| path),
        }
    }
}

/// Removes temporary files that crashed writers left behind at least `age` ago. Errors are ignored
/// because leftover files are harmless.
pub(crate) fn remove_leftovers(disk: &dyn Disk, folder: &Path, age: Duration) {
    let now = SystemTime::now();
    for item in disk.list(folder).unwrap_or_default() {
        if item.folder || !item.name.to_string_lossy().ends_with(TEMPORARY_SUFFIX) {
            continue;
        }

        let path = folder.join(&item.name);
        let modified = disk.stat(&path).ok().and_then(|stat| stat.modified);
        let old = modified.is_some_and(|at| now.duration_since(at).unwrap_or_default() >= age);
        if old {
            log::info!("removing the abandoned file {}", path.display());
            discard(disk, &path);
        }
    }
}

/// Reads a file. Fails with `FileTooLarge` if it exceeds `limit` bytes.
pub fn read(disk: &dyn Disk, path: &Path, limit: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    disk.reader(path, 0)?
        .take(limit + 1)
        .read_to_end(&mut bytes)?;
    if bytes.len() as u64 > limit {
        return Err(io::ErrorKind::FileTooLarge.into());
    }
    Ok(bytes)
}

/// Returns whether `path` is a directory, or `false` if that can't be determined.
pub fn is_dir(disk: &dyn Disk, path: &Path) -> bool {
    disk.stat(path).is_ok_and(|stat| stat.folder)
}

/// Moves an unusable file or directory to an unused name and returns the new path.
pub(crate) fn move_aside(disk: &dyn Disk, path: &Path) -> io::Result<PathBuf> {
    rename_with(disk, path, "damaged")
}

/// Appends `label` and the time to a file's name, and returns the new path.
pub(crate) fn rename_with(disk: &dyn Disk, path: &Path, label: &str) -> io::Result<PathBuf> {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let time = file_time(Timestamp::now());
    let mut aside = path.with_file_name(format!("{name}.{label}-{time}"));
    let mut number = 2;
    while find(disk, &aside)?.is_some() {
        aside = path.with_file_name(format!("{name}.{label}-{time}-{number}"));
        number += 1;
    }

    disk.rename(path, &aside)?;
    log::info!("renamed {} to {}", path.display(), aside.display());
    disk.sync_dir(parent_dir(path))?;
    Ok(aside)
}

/// Returns the metadata of `path`, or `None` if it doesn't exist. Other errors are propagated,
/// because an inaccessible file may still exist.
pub fn find(disk: &dyn Disk, path: &Path) -> io::Result<Option<Stat>> {
    match disk.stat(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        found => found.map(Some),
    }
}

/// Formats a timestamp for use in a file name. The result is in UTC with one-second precision,
/// sorts chronologically and is valid on all platforms.
pub(crate) fn file_time(at: Timestamp) -> String {
    at.strftime("%Y-%m-%dT%H-%M-%SZ").to_string()
}

/// Returns the parent directory of `path`, or `.` if it has none.
pub(crate) fn parent_dir(path: &Path) -> &Path {
    match path.parent() {
        Some(parent) if !parent.as_os_str().is_empty() => parent,
        _ => Path::new("."),
    }
}

/// Follows symbolic links and returns the final target, which may not exist.
fn follow(path: &Path) -> io::Result<PathBuf> {
    let mut path = path.to_path_buf();
    for _ in 0..40 {
        match path.read_link() {
            Ok(target) => path = parent_dir(&path).join(target),
            // Not a link, so this is the final target.
            Err(_) => return Ok(path),
        }
    }
    Err(io::Error::other("too many symbolic links"))
}
