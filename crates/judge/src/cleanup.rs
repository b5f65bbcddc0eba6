//! Removes outdated files from the cache. A failure that only wastes disk space or shows up in the
//! next step is logged instead of returned.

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

/// Removes everything in `dir` except `files` and the directories that contain them.
pub(crate) fn remove_others(dir: &Path, prefix: &str, files: &[&str]) -> io::Result<()> {
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
        let inner = format!("{name}/");
        if !entry.file_type()?.is_dir() {
            // Also remove symlinks that a test left behind, because we would write through them.
            if !entry.file_type()?.is_file() || !files.contains(&name.as_str()) {
                fs::remove_file(entry.path())?;
            }
        } else if files.iter().any(|file| file.starts_with(&inner)) {
            remove_others(&entry.path(), &inner, files)?;
        } else {
            fs::remove_dir_all(entry.path())?;
        }
    }
    Ok(())
}
