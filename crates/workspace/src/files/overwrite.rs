//! Replaces and deletes files in the workspace, after saving whatever the learner wrote in them.
//!
//! Outside the state directory, the projects and the tickets, every change to an existing file must
//! go through [`overwrite`].

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use backlings_base::fs_util;
use backlings_base::text::first_few;
use backlings_course::{Exercise, File};
use backlings_progress::{Code, Snapshot, SnapshotContents, StateError, Store, write_atomically};
use jiff::Timestamp;

use super::base_copies::is_exact_neutral_stub;
use super::contents::Contents;
use super::leftovers::Writing;
use super::replaced::{FormerFile, Replaced, ReplacedFiles, Version, files_hash};
use crate::Workspace;

/// How many bytes one overwrite may copy into its snapshot. Any further files are moved instead.
const MAX_COPIED_BYTES: u64 = 4 * Snapshot::MAX_FILE_BYTES;

/// Given a file's name and contents, returns whether it is exactly what backlings wrote. A file that
/// only looks reformatted must be saved, because that comparison is a heuristic.
pub(crate) type IsUntouched<'a> = dyn Fn(&str, &Contents) -> bool + 'a;

/// A set of changes to one directory. File names are relative to it, with `/` separators.
pub(super) struct Overwrite<'a> {
    /// The directory, relative to the workspace root. It is empty for the root itself.
    pub(super) dir: &'a str,
    /// The exercise that the files answer, if they do. The snapshot then records its results, and the
    /// change can be undone.
    pub(super) answer_to: Option<&'a Exercise>,
    /// The directory for the snapshot, relative to `.backlings/attempts`.
    pub(super) folder: &'a str,
    /// The reason to store in the snapshot, such as "reset".
    pub(super) why: &'a str,
    /// The files to create or replace.
    pub(super) write: &'a [File],
    /// The files to delete.
    pub(super) delete: &'a [String],
    /// Other files to include in the snapshot, so that it can be restored as a whole.
    pub(super) also_save: &'a [File],
    /// Decides which of the existing files needn't be saved.
    pub(super) is_untouched: &'a IsUntouched<'a>,
    /// Decides whether a file was only reformatted. If all saved files were, the snapshot's reason
    /// is [`FORMATTING`].
    pub(super) is_reformatted: &'a dyn Fn(&File) -> bool,
}

/// The reason of a snapshot that holds none of the learner's work.
pub(crate) const FORMATTING: &str = "formatting";

/// The reason stored in a snapshot of edited tests. Existing snapshots contain this exact string.
pub(crate) const EDITED_TESTS: &str = "edited tests";

/// What was saved before the learner's files were replaced.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Saved {
    /// The snapshot's directory, or `None` if there was nothing to copy.
    pub path: Option<PathBuf>,
    /// The replaced and deleted files that the snapshot contains.
    copied: Vec<PathBuf>,
    /// The old and new path of each file that was moved because it couldn't be copied.
    moved: Vec<(PathBuf, PathBuf)>,
    /// Sentences about the files of a project that were kept or renamed instead of being replaced.
    pub(crate) remarks: Vec<String>,
}

impl Saved {
    /// Returns lines that say where an exercise's snapshot is, and what else was moved or kept.
    pub fn describe(&self, workspace: &Workspace) -> Vec<String> {
        let mut lines = Vec::new();
        if let Some(path) = &self.path {
            lines.push(format!(
                "Your code was saved in {}",
                workspace.display_path(path)
            ));
        }
        lines.extend(self.moved_notes(workspace));
        lines
    }

    /// Returns notes that name the saved files and say where they are.
    pub(crate) fn notes(&self, workspace: &Workspace) -> Vec<String> {
        self.notes_with(workspace, |_| true)
    }

    /// Like [`Self::notes`], when only some of the files are known to have the learner's edits.
    pub(super) fn notes_with(
        &self,
        workspace: &Workspace,
        is_known_edit: impl Fn(&Path) -> bool,
    ) -> Vec<String> {
        let mut edited = Vec::new();
        let mut unknown = Vec::new();
        for file in &self.copied {
            if is_known_edit(file) {
                edited.push(workspace.display_path(file));
            } else {
                unknown.push(workspace.display_path(file));
            }
        }

        let mut notes = Vec::new();
        if let Some(path) = &self.path {
            let path = workspace.display_path(path);
            if !edited.is_empty() {
                let names = first_few(&edited);
                notes.push(format!("Your copy of {names} was saved in {path}"));
            }
            if !unknown.is_empty() {
                let names = first_few(&unknown);
                notes.push(format!(
                    "As a precaution, a copy of {names} was saved in {path}"
                ));
            }
        }
        notes.extend(self.moved_notes(workspace));
        notes
    }

    /// Returns a note for each file that was moved or kept instead of being replaced.
    pub fn moved_notes(&self, workspace: &Workspace) -> Vec<String> {
        let note = |(from, to): &(PathBuf, PathBuf)| {
            format!(
                "{} couldn't be copied into a snapshot, so it was moved to {}",
                workspace.display_path(from),
                workspace.display_path(to)
            )
        };
        self.moved
            .iter()
            .map(note)
            .chain(self.remarks.clone())
            .collect()
    }
}

/// What an overwrite has to do, given the files that exist now.
#[derive(Default)]
struct Steps<'a> {
    copy: Vec<File>,
    move_away: Vec<&'a str>,
    write: Vec<&'a File>,
    delete: Vec<&'a String>,
}

/// Saves the learner's copies of the affected files, then deletes and writes the files.
///
/// Files are copied into a snapshot. Anything that a snapshot can't hold, such as a large or
/// unreadable file or a directory, is moved next to the snapshots without being read. A file
/// that already has its new contents is left alone.
///
/// # Errors
/// Fails if a file can't be saved, deleted or written. Nothing is replaced or deleted until
/// everything has been saved.
pub(super) fn overwrite(
    workspace: &Workspace,
    change: &Overwrite<'_>,
    store: &mut Store,
) -> Result<Saved, StateError> {
    let dir = workspace.root().join(change.dir);
    let steps = plan_steps(&dir, change);
    // This has to be read before any file is moved away.
    let former_files = change
        .answer_to
        .map(|exercise| former_files(workspace, exercise, &dir, &steps));

    let mut saved = save_snapshot(&dir, change, &steps, store)?;
    for name in &steps.move_away {
        let from = dir.join(name);
        // It may have been moved along with its directory.
        if from.symlink_metadata().is_ok() {
            let to = move_away(workspace, &from, change.folder).map_err(failed("move", &from))?;
            log::info!("moved {} to {}", from.display(), to.display());
            saved.moved.push((from, to));
        }
    }

    if let Some(exercise) = change.answer_to
        && let Some(former_files) = former_files
        && !(steps.write.is_empty() && steps.delete.is_empty())
    {
        log_replaced(exercise, former_files, &dir, change, &saved, store)?;
    }

    for name in change.delete {
        delete(&dir, name)?;
    }
    let _writing = Writing::begin(workspace);
    for file in steps.write {
        let path = dir.join(&file.name);
        let parent = path.parent().unwrap_or(&dir);
        fs_util::create_dir_all(parent).map_err(failed("create", parent))?;
        log::debug!("writing {} ({})", path.display(), change.why);
        write_atomically(&path, &file.bytes)?;
    }
    Ok(saved)
}

/// Describes the exercise's own files, and any others that are about to be written or deleted.
fn former_files(
    workspace: &Workspace,
    exercise: &Exercise,
    dir: &Path,
    steps: &Steps<'_>,
) -> BTreeMap<String, FormerFile> {
    let written = steps.write.iter().map(|file| &file.name);

    let mut files = BTreeMap::new();
    for name in exercise
        .files
        .iter()
        .chain(written)
        .chain(steps.delete.clone())
    {
        let former = match Contents::of(&dir.join(name)) {
            Contents::Missing => FormerFile::Missing,
            Contents::Bytes(bytes) if is_exact_neutral_stub(workspace, exercise, name, &bytes) => {
                FormerFile::NeutralStub
            }
            _ => FormerFile::Present,
        };
        files.insert(name.clone(), former);
    }
    files
}

/// Moves a file into a new directory next to the snapshots in `folder`, and returns its path.
fn move_away(workspace: &Workspace, from: &Path, folder: &str) -> io::Result<PathBuf> {
    let snapshots = workspace.state().join("attempts").join(folder);
    fs_util::create_dir_all(&snapshots)?;
    let dir = tempfile::TempDir::with_prefix_in("moved-", snapshots)?;
    let name = from.file_name().unwrap_or_default();
    fs::rename(from, dir.path().join(name))?;
    Ok(dir.keep().join(name))
}

/// Saves the files that are to be copied in a snapshot, if there are any.
fn save_snapshot(
    dir: &Path,
    change: &Overwrite<'_>,
    steps: &Steps<'_>,
    store: &mut Store,
) -> Result<Saved, StateError> {
    // A snapshot keeps the last entry for each name, which is the one that was just read.
    let mut entries = snapshot_entries(change.also_save);
    entries.extend(snapshot_entries(&steps.copy));
    if entries.is_empty() {
        return Ok(Saved::default());
    }

    let mut files = change.also_save.iter().chain(&steps.copy);
    let is_only_formatting = steps.move_away.is_empty() && files.all(change.is_reformatted);
    let why = if is_only_formatting {
        FORMATTING
    } else {
        change.why
    };

    let path = match change.answer_to {
        Some(exercise) => {
            let code = Code {
                folder: change.folder,
                contents: &SnapshotContents::of(&entries),
                exercises: std::slice::from_ref(&exercise.name),
            };
            store.save_code(&code, why)?
        }
        None => store.save_snapshot(change.folder, &entries, why, Timestamp::now(), "")?,
    };
    Ok(Saved {
        path: Some(path),
        copied: steps.copy.iter().map(|file| dir.join(&file.name)).collect(),
        ..Saved::default()
    })
}

/// Tells the current operation which files `change` is about to replace.
fn log_replaced(
    exercise: &Exercise,
    mut files: BTreeMap<String, FormerFile>,
    dir: &Path,
    change: &Overwrite<'_>,
    saved: &Saved,
    store: &mut Store,
) -> Result<(), StateError> {
    for (name, former) in &mut files {
        if let Some((_, to)) = saved.moved.iter().find(|(from, _)| *from == dir.join(name)) {
            *former = FormerFile::Moved(store.snapshot_name(to));
        }
    }

    // A missing file has the same hash as an empty one.
    let mut new = change.write.to_vec();
    new.extend(change.delete.iter().map(|name| File::new(name, "")));

    let replaced = ReplacedFiles {
        version: Version::of(exercise),
        snapshot: saved.path.as_ref().map(|path| store.snapshot_name(path)),
        result: files_hash(dir, files.keys(), &new),
        files,
    };
    store.log_replaced(&Replaced::Files(replaced))
}

/// Compares the change with the files in `dir`, and decides how to save each one that it would lose.
fn plan_steps<'a>(dir: &Path, change: &Overwrite<'a>) -> Steps<'a> {
    let writes = change.write.iter().map(|file| (&file.name, Some(file)));
    let deletions = change.delete.iter().map(|name| (name, None));
    let mut steps = Steps::default();
    let mut remaining_bytes = MAX_COPIED_BYTES;

    for (name, new_file) in writes.chain(deletions) {
        let current = Contents::of(&dir.join(name));
        if let Some(file) = new_file {
            if current.is(&file.bytes) {
                continue;
            }
            steps.write.push(file);
        } else if !matches!(current, Contents::Missing) {
            steps.delete.push(name);
        }

        if matches!(current, Contents::Missing) || (change.is_untouched)(name, &current) {
            continue;
        }
        if let Contents::Bytes(bytes) = current
            && bytes.len() as u64 <= remaining_bytes
            && !Snapshot::reserves(name)
        {
            remaining_bytes -= bytes.len() as u64;
            let name = name.clone();
            steps.copy.push(File { name, bytes });
        } else {
            steps.move_away.push(name);
        }
    }

    steps
}

/// Deletes a file, and then its parent directories below `dir` if they are empty.
pub(crate) fn delete(dir: &Path, name: &str) -> Result<(), StateError> {
    let path = dir.join(name);
    if path.symlink_metadata().is_ok() {
        log::debug!("deleting {}", path.display());
        fs::remove_file(&path).map_err(failed("delete", &path))?;
    }

    let mut parents = path.ancestors().skip(1).take_while(|above| *above != dir);
    // This stops at the first directory that isn't empty.
    let _ = parents.try_for_each(fs::remove_dir);
    Ok(())
}

pub(crate) fn failed(action: &'static str, path: &Path) -> impl FnOnce(io::Error) -> StateError {
    move |source| StateError::Io {
        action,
        path: path.into(),
        source,
    }
}

/// Converts files to the `(name, contents)` pairs that a snapshot stores.
pub(crate) fn snapshot_entries(files: &[File]) -> Vec<(&str, &[u8])> {
    // Skipping a reserved name is safe, because such a file is moved before it is replaced.
    files
        .iter()
        .filter(|file| !Snapshot::reserves(&file.name))
        .map(|file| (file.name.as_str(), file.bytes.as_slice()))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use backlings_base::fs_util::write;

    fn file(name: &str, text: &str) -> File {
        File {
            name: name.into(),
            bytes: text.into(),
        }
    }

    /// Creates `existing` in the directory `app` of a new workspace, and then overwrites it.
    fn overwrite(
        existing: &[File],
        new: &[File],
        delete: &[&str],
    ) -> (tempfile::TempDir, Result<Saved, StateError>) {
        let root = tempfile::tempdir().unwrap();
        for file in existing {
            write(&root.path().join("app").join(&file.name), &file.bytes).unwrap();
        }
        let workspace = Workspace::at(root.path());
        let (mut store, _) = Store::open(&workspace.state()).unwrap();
        let change = Overwrite {
            dir: "app",
            answer_to: None,
            folder: "apps/app",
            why: "reset",
            write: new,
            delete: &Vec::from_iter(delete.iter().map(ToString::to_string)),
            also_save: &[],
            is_untouched: &|_, current| current.is(b"original"),
            is_reformatted: &|_| false,
        };
        let saved = super::overwrite(&workspace, &change, &mut store);
        (root, saved)
    }

    fn read(path: PathBuf) -> String {
        fs::read_to_string(path).unwrap()
    }

    #[test]
    fn replaced_and_deleted_files_are_saved_unless_they_are_untouched() {
        let existing = [
            file(".gitignore", "mine 1"),
            file(".ci/deep/run", "mine 2"),
            file("attempt.toml", "mine 3"),
            file("main.rs", "original"),
            file("notes.md", "mine 4"),
        ];
        let new = [file(".gitignore", "new"), file("main.rs", "new")];
        let (root, saved) = overwrite(&existing, &new, &[".ci/deep/run", "attempt.toml", "gone"]);
        let (app, saved) = (root.path().join("app"), saved.unwrap());
        let snapshot = saved.path.unwrap();
        assert_eq!(read(snapshot.join(".gitignore")), "mine 1");
        assert_eq!(read(snapshot.join(".ci/deep/run")), "mine 2");
        assert_eq!(read(saved.moved[0].1.clone()), "mine 3");
        assert!(!snapshot.join("main.rs").exists());
        assert_eq!(read(app.join(".gitignore")), "new");
        assert_eq!(read(app.join("main.rs")), "new");
        assert_eq!(read(app.join("notes.md")), "mine 4");
        assert!(!app.join(".ci").exists() && !app.join("attempt.toml").exists());
    }

    #[test]
    fn a_file_and_a_directory_can_replace_each_other() {
        let existing = [
            file("a/b", "mine 1"),
            file("a/c", "mine 2"),
            file("d", "mine 3"),
        ];
        let new = [file("a", "new"), file("d/e", "new")];
        let (root, saved) = overwrite(&existing, &new, &["a/b", "d"]);
        let saved = saved.unwrap();
        assert_eq!(read(saved.moved[0].1.join("c")), "mine 2");
        assert_eq!(read(saved.path.unwrap().join("d")), "mine 3");
        assert_eq!(read(root.path().join("app/a")), "new");
        assert_eq!(read(root.path().join("app/d/e")), "new");
    }

    #[test]
    fn nothing_changes_if_the_snapshot_cannot_be_saved() {
        let existing = [
            file("a", "mine"),
            file("b", "mine"),
            file("../.backlings/progress.toml", "format_version = 99\n"),
        ];
        let (root, saved) = overwrite(&existing, &[file("a", "new")], &["b"]);
        saved.unwrap_err();
        assert_eq!(read(root.path().join("app/a")), "mine");
        assert_eq!(read(root.path().join("app/b")), "mine");
    }
}
