//! Writes a revision of a project that exists only in memory, such as a reference, to a directory.

use std::collections::{BTreeMap, HashMap};
use std::path::Path;
use std::{fs, io};

use backlings_base::fs_util;
use backlings_course::File;

use super::changes::hashes;
use crate::cleanup;

/// Makes `dir` match `files`, and keeps the output of earlier builds.
///
/// Cargo decides what to rebuild by modification time, so a changed file gets the current time. If
/// a file was added or removed, all files count as changed, because cargo doesn't know about macros
/// that read a directory.
pub(crate) fn sync(dir: &Path, files: &[File]) -> io::Result<()> {
    fs_util::create_dir_all(dir)?;
    let record = dir.with_extension("json");
    let old_hashes: BTreeMap<String, String> = fs_util::read_cache(&record).unwrap_or_default();
    let new_hashes = hashes(files);
    let has_same_names = old_hashes.keys().eq(new_hashes.keys());

    // If we are killed below, the next call must not trust any of the hashes.
    let names = old_hashes.keys().chain(new_hashes.keys());
    let untrusted: HashMap<&String, &str> = names.map(|name| (name, "")).collect();
    fs::write(&record, serde_json::to_vec(&untrusted)?)?;

    for name in old_hashes.keys() {
        if !new_hashes.contains_key(name) {
            remove(dir, name);
        }
    }
    for file in files {
        let path = dir.join(&file.name);
        // Comparing with the record keeps what a build added to `Cargo.lock` or `go.mod`.
        let is_unchanged = old_hashes.get(&file.name) == new_hashes.get(&file.name);
        let is_current = has_same_names && is_unchanged && path.is_file();
        if !is_current {
            write(&path, &file.bytes)?;
        }
    }
    fs::write(&record, serde_json::to_vec(&new_hashes)?)
}

/// Removes a file, and the directories that it leaves empty.
fn remove(dir: &Path, name: &str) {
    let path = dir.join(name);
    cleanup::remove_file(&path);

    let parents = path.ancestors().skip(1).take_while(|parent| *parent != dir);
    for parent in parents {
        // This fails if the directory isn't empty.
        if fs::remove_dir(parent).is_err() {
            break;
        }
    }
}

fn write(path: &Path, bytes: &[u8]) -> io::Result<()> {
    fs_util::create_parent(path)?;
    // A new file leaves a running script alone, and never writes through a link.
    cleanup::remove_file(path);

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
