//! Makes a build tool see the changes that modification times hide from it.

use std::path::Path;
use std::time::{Duration, SystemTime};
use std::{fs, io};

use backlings_base::fs_util::{self, modified};
use backlings_course::File;

use super::changes::Difference;
use super::lock_files::is_lock_file;

/// How far a file server's clock may be ahead of ours.
const CLOCK_SKEW: Duration = Duration::from_secs(5);

/// Returns when the last build ended.
pub(crate) fn last_build(state: &Path) -> Option<SystemTime> {
    modified(&state.with_extension("built"))
}

pub(crate) fn is_from_future(path: &Path) -> bool {
    modified(path).is_some_and(|time| time > SystemTime::now() + CLOCK_SKEW)
}

/// Makes the files under `dir` that are dated in the future older than any source file, so that
/// they are built again. This works for any layout, and keeps the rest of a shared directory.
pub(crate) fn expire_future_files(dir: &Path) -> io::Result<()> {
    for path in fs_util::entries(dir) {
        let found = path.symlink_metadata()?;
        if found.is_dir() {
            expire_future_files(&path)?;
        } else if found.is_file() && found.modified()? > SystemTime::now() {
            fs::File::open(path)?.set_modified(SystemTime::UNIX_EPOCH)?;
        }
    }
    Ok(())
}

/// Records that a build was running just now.
pub(crate) fn mark_build(state: &Path) -> io::Result<()> {
    fs::File::create(state.with_extension("built"))?.set_modified(SystemTime::now())
}

/// Gives the current time to the files that the build would wrongly skip, and returns them.
///
/// A file from `mv` or `cp -p` can be new and still have an old time. Cargo also doesn't know about
/// macros that read a directory, such as `sqlx::migrate!`, so it would miss a new migration.
pub(crate) fn touch_stale(
    dir: &Path,
    files: &[File],
    difference: &Difference,
    last_build: Option<SystemTime>,
) -> Vec<(String, SystemTime)> {
    let is_rust = |name: &str| name.ends_with(".rs");
    let mut names = difference.added_or_removed.iter();
    let affects_macros = names.any(|name| !is_rust(name) && !is_lock_file(name));
    let is_stale = |name: &&String| {
        let is_old = || modified(&dir.join(name)) <= last_build;
        (affects_macros && is_rust(name)) || (difference.changed.contains(*name) && is_old())
    };
    let stale = files.iter().map(|file| &file.name).filter(is_stale);
    let touched = stale.filter_map(|name| Some((name.clone(), touch(&dir.join(name)).ok()?)));
    touched.collect()
}

fn touch(path: &Path) -> io::Result<SystemTime> {
    // If both times change, file watchers don't report a write.
    let now = SystemTime::now();
    let times = fs::FileTimes::new().set_accessed(now).set_modified(now);
    fs::File::open(path)?.set_times(times)?;
    path.metadata()?.modified()
}
