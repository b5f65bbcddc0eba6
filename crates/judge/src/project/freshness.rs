//! Makes a build tool see the changes that modification times hide from it.

use std::path::Path;
use std::time::SystemTime;
use std::{fs, io};

use backlings_base::fs_util;
use backlings_course::File;

use super::changes::Difference;
use super::lock_files::is_lock_file;

/// Records that a build is about to start in `dir`, and returns when the last one ended. If the
/// clock has been set back since then, cargo would consider every edit older than its output, so
/// its fingerprints are discarded.
pub(super) fn start_build(dir: &Path, state: &Path) -> io::Result<Option<SystemTime>> {
    let last = modified(&state.with_extension("built"));
    if last.is_some_and(|last| last > SystemTime::now()) {
        for profile in fs_util::entries(&dir.join("target")) {
            let _ = fs::remove_dir_all(profile.join(".fingerprint"));
        }
    }
    mark_build(state)?;
    Ok(last)
}

/// Records that a build was running just now.
pub(super) fn mark_build(state: &Path) -> io::Result<()> {
    fs::File::create(state.with_extension("built"))?.set_modified(SystemTime::now())
}

/// Gives the current time to the files that the build would wrongly skip, and returns them.
///
/// A file from `mv` or `cp -p` can be new and still have an old time. Cargo also doesn't know about
/// macros that read a directory, such as `sqlx::migrate!`, so it would miss a new migration.
pub(super) fn touch_stale(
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

fn modified(path: &Path) -> Option<SystemTime> {
    fs::metadata(path).and_then(|found| found.modified()).ok()
}
