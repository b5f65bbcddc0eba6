//! The directory in the cache where a project is built and run.
//!
//! Building a copy means that a verdict describes one consistent set of files, that cargo never
//! waits for the editor's `cargo check`, and that backlings never changes the learner's directory.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::SystemTime;
use std::{fs, io};

use backlings_base::fs_util;
use backlings_base::supervise::Cancel;
use backlings_course::{ContentHash, File};

use crate::JudgeError;
use crate::sources::staging;

/// A project's build directory. While this value exists, nobody else can use the directory.
pub(super) struct BuildDir {
    pub(super) path: PathBuf,
    _lock: fs::File,
}

impl BuildDir {
    /// Waits until the directory is free, and locks it.
    pub(super) fn lock(
        path: &Path,
        cancel: &Cancel,
        waiting: &mut dyn FnMut(),
    ) -> Result<Self, JudgeError> {
        fs::create_dir_all(path)?;
        let (lock, _) = staging::lock(&path.with_extension("lock"), cancel, waiting)?;
        Ok(Self {
            path: path.into(),
            _lock: lock,
        })
    }

    /// Makes the directory match `files`, and keeps the output of earlier builds.
    ///
    /// Cargo decides what to rebuild by modification time. A changed file therefore gets the
    /// current time, whatever the learner's copy has. If a file was added or removed, all files
    /// count as changed, because cargo doesn't know about macros that read a directory.
    pub(super) fn sync(&self, files: &[File]) -> io::Result<()> {
        let record = self.path.with_extension("json");
        let known = fs::read(&record).unwrap_or_default();
        let known: BTreeMap<String, String> = serde_json::from_slice(&known).unwrap_or_default();
        let hash = |file: &File| ContentHash::of([("", file.bytes.as_slice())]).to_string();
        let wanted: BTreeMap<String, String> =
            files.iter().map(|it| (it.name.clone(), hash(it))).collect();
        let same_names = known.keys().eq(wanted.keys());

        // If we are killed below, the next call must not trust any of the hashes.
        let names = known.keys().chain(wanted.keys());
        let untrusted: BTreeMap<&String, &str> = names.map(|name| (name, "")).collect();
        fs::write(&record, serde_json::to_vec(&untrusted)?)?;
        for name in known.keys().filter(|name| !wanted.contains_key(*name)) {
            self.remove(name);
        }
        for file in files {
            let path = self.path.join(&file.name);
            // Comparing with the record keeps what a build added to `Cargo.lock` or `go.mod`.
            if !same_names || known.get(&file.name) != wanted.get(&file.name) || !path.is_file() {
                write(&path, &file.bytes)?;
            }
        }
        fs::write(&record, serde_json::to_vec(&wanted)?)
    }

    /// Removes a file, and the directories that it leaves empty.
    fn remove(&self, name: &str) {
        let path = self.path.join(name);
        let _ = fs::remove_file(&path);
        let mut dirs = path.ancestors().skip(1).take_while(|dir| *dir != self.path);
        let _ = dirs.try_for_each(fs::remove_dir);
    }

    /// Records that a build is about to start. If the clock has been set back since the last one,
    /// cargo would consider every edit older than its output, so that output is discarded.
    pub(super) fn mark_build(&self) -> io::Result<()> {
        let (mark, now) = (self.path.with_extension("built"), SystemTime::now());
        let last = fs::metadata(&mark).and_then(|found| found.modified());
        if last.is_ok_and(|last| last > now) {
            let _ = fs::remove_dir_all(self.path.join("target"));
        }
        fs::File::create(mark)?.set_modified(now)
    }
}

/// Lets the code in `dir` use the packages that are installed in the learner's own directory.
#[cfg(unix)]
pub(super) fn link_packages(dir: &Path, project: &Path) {
    for name in crate::sources::project::PACKAGE_DIRS {
        let (installed, link) = (project.join(name), dir.join(name));
        // This fails if the build made a directory of its own there, which then stays in use.
        let _ = fs::remove_file(&link);
        if let Ok(installed) = installed.canonicalize() {
            let _ = std::os::unix::fs::symlink(installed, link);
        }
    }
}

/// Does nothing, because projects don't run on this platform.
#[cfg(not(unix))]
pub(super) fn link_packages(_dir: &Path, _project: &Path) {}

pub(super) fn write(path: &Path, bytes: &[u8]) -> io::Result<()> {
    fs_util::create_parent(path)?;
    // A new file leaves a running script alone, and never writes through a link.
    let _ = fs::remove_file(path);
    // A child that is forked while a script is open for writing would keep us from running it.
    backlings_base::supervise::with_spawns_paused(|| {
        let mut options = fs::File::options();
        #[cfg(unix)]
        if bytes.starts_with(b"#!") {
            std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o755);
        }
        let mut file = options.write(true).create_new(true).open(path)?;
        io::Write::write_all(&mut file, bytes)
    })
}
