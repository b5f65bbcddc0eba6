//! Errors in reading or writing progress, and notices about recovery.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fmt, io};

/// A failure to read or write progress. The existing data is left intact.
#[derive(Debug, thiserror::Error)]
pub enum StateError {
    /// An I/O operation failed.
    #[error("cannot {action} {}: {source}{}", path.display(), help(source))]
    Io {
        /// The operation, as a verb such as "read", "write" or "lock".
        action: &'static str,
        /// The file or directory.
        path: PathBuf,
        /// The underlying I/O error.
        source: io::Error,
    },
    /// The progress file was written by a newer release of backlings.
    #[error(
        "{} was written by a newer release of backlings (format {version}): update backlings; \
         nothing was changed",
        path.display()
    )]
    Newer {
        /// The progress file.
        path: PathBuf,
        /// Its format version.
        version: i64,
    },
    /// Timed out waiting for another process to release the lock.
    #[error(
        "{} has been locked by {} for more than {} s: stop that process or wait for it, then \
         try again; nothing was changed",
        path.display(), describe_holder(*holder), waited.as_secs()
    )]
    Busy {
        /// The lock file.
        path: PathBuf,
        /// The ID of the process that holds the lock, if known.
        holder: Option<u32>,
        /// How long we waited.
        waited: Duration,
    },
    /// A snapshot path is reserved or would escape its directory.
    #[error("cannot save `{path}` in a snapshot: {why}")]
    BadPath {
        /// The rejected path.
        path: String,
        /// The reason it was rejected.
        why: &'static str,
    },
}

impl StateError {
    pub(super) fn io(doing: &'static str, path: &Path) -> impl FnOnce(io::Error) -> Self {
        move |source| Self::Io {
            action: doing,
            path: path.to_path_buf(),
            source,
        }
    }
}

fn describe_holder(pid: Option<u32>) -> String {
    pid.map_or("another process".to_string(), |pid| {
        format!("another instance of backlings (process {pid})")
    })
}

/// Returns a suggested fix for common I/O errors.
fn help(error: &io::Error) -> &'static str {
    match error.kind() {
        io::ErrorKind::PermissionDenied => {
            "; you need read and write permission (if you ever ran backlings as root, run `sudo \
             chown -R $USER .backlings`)"
        }
        io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded => {
            "; free up some space and try again (your existing data is intact)"
        }
        io::ErrorKind::InvalidData => "; run `backlings doctor` to repair it",
        io::ErrorKind::ReadOnlyFilesystem => "; copy the workspace to a writable file system",
        io::ErrorKind::NotADirectory => {
            "; a file is in the way of a directory, so move the file elsewhere"
        }
        io::ErrorKind::IsADirectory => {
            "; a directory is in the way of a file, so move the directory elsewhere"
        }
        _ => "",
    }
}

/// A message for the user about a non-fatal problem, such as a corrupted file and how it was
/// recovered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice(pub(super) String);

impl fmt::Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}
