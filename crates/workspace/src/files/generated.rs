//! Writes the files that backlings generates outside the state directory, such as solutions, topic
//! READMEs and evidence.
//!
//! The learner may edit these files too. A checksum of each one in `.backlings/cache/checksums`
//! tells us whether they have. A file without a checksum is saved too, in case it was edited.

use std::fs;
use std::path::{Path, PathBuf};

use backlings_base::fs_util::{replace, write};
use backlings_base::logging::LogError;
use backlings_course::{ContentHash, File};
use backlings_progress::{Snapshot, StateError, Store};

use super::contents::Contents;
use super::leftovers::Writing;
use super::overwrite::{IsUntouched, Overwrite, Saved, overwrite};
use crate::Workspace;

/// The snapshot directory for files that belong to no exercise. Its snapshots have the same layout
/// as the workspace.
pub(crate) const SNAPSHOTS: &str = "workspace";

/// Writes generated files, whose names are relative to the workspace root. Returns notes about
/// the edited files that were saved first.
pub(crate) fn write_generated(
    workspace: &Workspace,
    files: &[File],
    why: &str,
) -> Result<Vec<String>, StateError> {
    write_generated_over(workspace, files, why, &|name, current| {
        is_as_generated(workspace, name, current)
    })
}

/// Like [`write_generated`], for files whose unedited copies `is_untouched` can recognize.
pub(crate) fn write_generated_over(
    workspace: &Workspace,
    files: &[File],
    why: &str,
    is_untouched: &IsUntouched<'_>,
) -> Result<Vec<String>, StateError> {
    let saved = save_and_write(workspace, files, why, is_untouched)?;
    // A new clone has no checksums, and neither does a workspace whose cache was deleted.
    let is_known_edit =
        |path: &Path| checksum_path(workspace, &workspace.relative_path(path)).exists();
    let notes = saved.notes_with(workspace, is_known_edit);

    for File { name, bytes } in files {
        if let Some(checksum) = checksum(workspace, name, Some(bytes))
            && !has_checksum(workspace, name, &checksum)
        {
            // A missing checksum only causes an unnecessary snapshot.
            write(&checksum_path(workspace, name), checksum.as_bytes())
                .log_error("saving a checksum");
        }
    }
    Ok(notes)
}

/// Returns whether a file is still as it was last generated on this computer.
pub(crate) fn is_as_generated(workspace: &Workspace, name: &str, current: &Contents) -> bool {
    let checksum = checksum(workspace, name, current.bytes());
    checksum.is_some_and(|checksum| has_checksum(workspace, name, &checksum))
}

fn has_checksum(workspace: &Workspace, name: &str, checksum: &str) -> bool {
    fs::read_to_string(checksum_path(workspace, name)).is_ok_and(|known| known == checksum)
}

/// Like [`write_generated_over`], but doesn't record the files' checksums.
pub fn write_from_root(
    workspace: &Workspace,
    files: &[File],
    why: &str,
    is_untouched: &IsUntouched<'_>,
) -> Result<Vec<String>, StateError> {
    Ok(save_and_write(workspace, files, why, is_untouched)?.notes(workspace))
}

fn save_and_write(
    workspace: &Workspace,
    files: &[File],
    why: &str,
    is_untouched: &IsUntouched<'_>,
) -> Result<Saved, StateError> {
    for file in files {
        // A new file replaces nothing, so it needn't wait for the disk. If it can't be written,
        // `overwrite` reports why.
        let path = workspace.root().join(&file.name);
        if path.symlink_metadata().is_err() {
            log::debug!("creating {} ({why})", path.display());
            let _writing = Writing::begin(workspace);
            replace(&path, &file.bytes).log_error("creating a generated file");
        }
    }

    let is_current = |file: &File| Contents::of(&workspace.root().join(&file.name)).is(&file.bytes);
    if files.iter().all(is_current) {
        return Ok(Saved::default());
    }

    // Some callers run in a background thread, so they can't use the command's store.
    let (mut store, _) = Store::open(&workspace.state())?;
    let change = Overwrite {
        dir: "",
        answer_to: None,
        folder: SNAPSHOTS,
        why,
        write: files,
        delete: &[],
        also_save: &[],
        is_untouched,
        is_reformatted: &|_| false,
    };
    overwrite(workspace, &change, &mut store)
}

/// Returns where the checksum of a file, or the checksums of a directory, are stored.
pub(crate) fn checksum_path(workspace: &Workspace, path: &str) -> PathBuf {
    workspace.cache_dir().join("checksums").join(path)
}

/// Returns the hash of a file's contents. Evidence can be too large to read back, so such a
/// file is identified by its size and modification time instead.
fn checksum(workspace: &Workspace, name: &str, bytes: Option<&[u8]>) -> Option<String> {
    if let Some(bytes) = bytes.filter(|it| it.len() as u64 <= Snapshot::MAX_FILE_BYTES) {
        return Some(ContentHash::of([("", bytes)]).to_string());
    }
    let found = fs::metadata(workspace.root().join(name)).ok()?;
    Some(format!("{} {:?}", found.len(), found.modified().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_generated_file_of_any_size_is_saved_only_if_it_was_edited() {
        let root = tempfile::tempdir().unwrap();
        let workspace = Workspace::at(root.path());
        let generate = |size: u64| {
            let file = File {
                name: "evidence/logs".into(),
                bytes: vec![0; usize::try_from(size).unwrap()],
            };
            write_generated(&workspace, &[file], "inspect").unwrap()
        };
        for size in [1, Snapshot::MAX_FILE_BYTES + 1, 2] {
            assert_eq!(generate(size), [""; 0]);
        }
        fs::write(root.path().join("evidence/logs"), "mine").unwrap();
        let notes = generate(2);
        let (_, snapshot) = notes[0].split_once(" was saved in ").unwrap();
        let saved = root.path().join(snapshot).join("evidence/logs");
        assert_eq!(fs::read(saved).unwrap(), b"mine");
    }

    #[test]
    fn a_file_without_a_checksum_is_saved_but_not_called_the_learners() {
        let root = tempfile::tempdir().unwrap();
        let workspace = Workspace::at(root.path());
        let generate = |text: &str| {
            let files = ["edited.md", "unknown.md"].map(|name| File::new(name, text));
            write_generated(&workspace, &files, "update").unwrap()
        };
        generate("old");
        fs::write(root.path().join("edited.md"), "mine").unwrap();
        fs::remove_file(checksum_path(&workspace, "unknown.md")).unwrap();

        let notes = generate("new");
        assert!(
            notes[0].starts_with("Your copy of edited.md was"),
            "{notes:?}"
        );
        assert!(notes[1].contains("a copy of unknown.md"), "{notes:?}");
    }
}
