//! The directory that holds mdBook and the latest website.

use std::env;
use std::fs::{self, File};
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use backlings_ui::output;
use backlings_workspace::Workspace;

/// Returns a directory in the workspace's cache if there is a workspace, and otherwise in the user's.
pub fn dir(workspace: Option<&Workspace>) -> anyhow::Result<PathBuf> {
    if let Some(workspace) = workspace {
        return Ok(std::path::absolute(workspace.cache_dir().join("book"))?);
    }

    let cache = ["XDG_CACHE_HOME", "LOCALAPPDATA"]
        .into_iter()
        .filter_map(env::var_os)
        .map(PathBuf::from)
        .find(|dir| dir.is_absolute())
        .or_else(|| Some(env::home_dir()?.join(".cache")))
        .context("cannot find a cache directory; set XDG_CACHE_HOME, or run this in a workspace")?;
    Ok(cache.join("backlings").join("book"))
}

/// Keeps other processes out of the cache until the returned file is dropped.
pub fn lock(cache: &Path) -> std::io::Result<File> {
    fs::create_dir_all(cache)?;
    let file = File::create(cache.join("lock"))?;
    if let Err(fs::TryLockError::WouldBlock) = file.try_lock() {
        output::note("waiting for another backlings process to finish building the book");
        file.lock()?;
    }
    Ok(file)
}
