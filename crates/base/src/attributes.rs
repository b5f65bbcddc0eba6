//! The permissions, symbolic links and directories of a tree of files.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// What a tree has besides its files' contents. Keys are relative paths with `/` separators.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attributes {
    /// The mode of each file for which it is known.
    pub modes: BTreeMap<String, u32>,
    /// The mode of each directory for which it is known, including the empty ones.
    pub dirs: BTreeMap<String, u32>,
    /// The target of each symbolic link.
    pub links: BTreeMap<String, PathBuf>,
}

/// Returns the permission bits.
#[cfg(unix)]
pub fn mode(metadata: &fs::Metadata) -> Option<u32> {
    Some(std::os::unix::fs::MetadataExt::mode(metadata) & 0o777)
}

/// Returns `None`, because this platform has no permission bits.
#[cfg(not(unix))]
pub fn mode(_metadata: &fs::Metadata) -> Option<u32> {
    None
}

/// Sets the permission bits of a file that we created, unless its file system has none.
#[cfg(unix)]
pub fn set_mode(path: &Path, mode: u32) {
    use std::os::unix::fs::PermissionsExt;

    use crate::logging::LogError as _;

    fs::set_permissions(path, fs::Permissions::from_mode(mode & 0o777)).log_error(format_args!(
        "setting the permissions of {}",
        path.display()
    ));
}

/// Does nothing, because this platform has no permission bits.
#[cfg(not(unix))]
pub fn set_mode(_path: &Path, _mode: u32) {}

/// Creates a symbolic link.
#[cfg(unix)]
pub fn symlink(target: &Path, link: &Path) -> io::Result<()> {
    std::os::unix::fs::symlink(target, link)
}

/// Creates a symbolic link.
#[cfg(windows)]
pub fn symlink(target: &Path, link: &Path) -> io::Result<()> {
    if link.with_file_name(target).is_dir() {
        std::os::windows::fs::symlink_dir(target, link)
    } else {
        std::os::windows::fs::symlink_file(target, link)
    }
}
