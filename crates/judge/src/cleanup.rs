//! Removes outdated files from the cache. A failure only wastes disk space or shows up in the next
//! step, so it is logged instead of returned.

use std::path::Path;
use std::{fs, io};

use backlings_base::logging::LogError;

/// Removes a file, if it exists.
#[track_caller]
pub(crate) fn remove_file(path: &Path) {
    log_failure(fs::remove_file(path), path);
}

/// Removes a directory and its contents, if it exists.
#[track_caller]
pub(crate) fn remove_dir(path: &Path) {
    log_failure(fs::remove_dir_all(path), path);
}

#[track_caller]
fn log_failure(result: io::Result<()>, path: &Path) {
    if !matches!(&result, Err(error) if error.kind() == io::ErrorKind::NotFound) {
        result.log_error(format_args!("removing {}", path.display()));
    }
}
